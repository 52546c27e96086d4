package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes features and their files on three running control plane nodes without interrupting the API. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.HOSTS)
class RunningFeaturesE2E {
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";
    private static final String ENCRYPTION = "/etc/kubernetes/pki/kubeone/encryption.yaml";
    private static final String MARKER = "mark3r-of-a-secret";
    private static final String POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            rules: [{level: Metadata, resources: [{group: "", resources: [secrets]}]}, {level: None}]
            """;

    private static final String FEATURES = """
            features:
              encryptionProviders: {enable: true}
              staticAuditLog: {enable: true, config: {policyFilePath: policy.yaml}}
            """;

    /** Additional features to change. */
    private static final String MORE = """
              alwaysPullImages: {enable: true}
              podSecurity: {enforce: baseline, warn: restricted}
              openidConnect: {enable: true, config: {issuerUrl: "https://login.example.com", clientId: kubernetes}}
              coreDNS: {replicas: 3}
              nodeLocalDNS: {deploy: false}
            """;

    private static final int CONTROL_PLANES = 3;

    private static LabCluster cluster;
    private static String hosts;

    @BeforeAll
    static void install() {
        cluster = new LabCluster(CONTROL_PLANES, 0, Map.of());
        hosts = cluster.hosts().manifest("running");
        cluster.install(cluster.write("running", hosts)).mustSucceed();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String onHost(int number, String line) {
        return cluster.hosts()
                .onHost(cluster.hosts().controlPlane(number), line)
                .strip();
    }

    private static void apply(String features) {
        var manifest = cluster.write("running", hosts + features);
        var before = markedNotReady();
        try (var probe = new ApiProbe(cluster.hosts(), 10)) {
            var ended = cluster.client("apply", "-y", "-m", manifest.toString()).mustSucceed();
            System.out.println(ended.output());
            System.out.println(probe.summary());
            probe.assertNoneBad();
        }
        cluster.client("drift", "running").mustSucceed();
        assertThat(markedNotReady())
                .as("a controller manager with stale watches marks nodes and pods not ready")
                .isSubsetOf(before);
    }

    private static List<String> markedNotReady() {
        var events = "get events -A -o name --field-selector reason=NodeNotReady,source=node-controller";
        return onHost(1, KUBECTL + events).lines().toList();
    }

    /** Returns a Secret as stored by the etcd member on the given host. */
    private static String stored(int number, String secret) {
        var member = "etcd-" + cluster.hosts().controlPlane(number);
        return onHost(
                1,
                KUBECTL + "-n kube-system exec " + member + " -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt"
                        + " --cert /etc/kubernetes/pki/etcd/peer.crt --key /etc/kubernetes/pki/etcd/peer.key get"
                        + " /registry/secrets/default/" + secret + " | LC_ALL=C tr -cd '[:print:]'");
    }

    @Test
    @Order(1)
    void secretsOfARunningClusterAreEncryptedAndEveryApiServerReadsThem() {
        onHost(1, KUBECTL + "create secret generic before --from-literal=word=" + MARKER);
        assertThat(stored(1, "before")).contains(MARKER);

        LabCluster.write(cluster.folder().resolve("policy.yaml"), POLICY);
        apply(FEATURES);

        onHost(CONTROL_PLANES, KUBECTL + "create secret generic after --from-literal=word=" + MARKER);
        for (var secret : new String[] {"before", "after"}) {
            for (var number = 1; number <= CONTROL_PLANES; number++) {
                assertThat(stored(number, secret))
                        .contains("k8s:enc:secretbox:v1:")
                        .doesNotContain(MARKER);
                var server = cluster.hosts().controlPlane(number);
                assertThat(onHost(
                                number,
                                KUBECTL + "--server https://127.0.0.1:6443 get secret " + secret
                                        + " -o jsonpath={.data.word} | base64 -d"))
                        .as("read through " + server)
                        .isEqualTo(MARKER);
            }
        }
        for (var number = 2; number <= CONTROL_PLANES; number++) {
            assertThat(onHost(number, "sha256sum <" + ENCRYPTION)).isEqualTo(onHost(1, "sha256sum <" + ENCRYPTION));
        }
        assertThat(onHost(1, "stat -c %a " + ENCRYPTION)).isEqualTo("600");
    }

    @Test
    @Order(2)
    void theKeyIsInNothingThatTheRunLeftBehind() {
        var key = onHost(1, "sed -n 's/^ *secret: //p' " + ENCRYPTION);

        assertThat(key).hasSize(44);
        assertThat(cluster.history("running") + cluster.workerOutput() + cluster.stateFiles())
                .doesNotContain(key);
        assertThat(onHost(1, "grep -rlF '" + key + "' /var/lib/kubeone || true"))
                .isEmpty();
    }

    @Test
    @Order(3)
    void aChangedFileAndFiveMoreFeaturesReachEveryApiServer() {
        var policy = cluster.folder().resolve("policy.yaml");
        LabCluster.write(policy, POLICY.replace("Metadata", "RequestResponse"));

        var manifest = cluster.folder().resolve("running.yaml").toString();
        var found = cluster.client("drift", "-m", manifest);

        assertThat(found.code()).as(found.output()).isEqualTo(25);
        assertThat(found.output()).contains("/etc/kubernetes/kubeone/audit-policy.yaml differs");

        apply(FEATURES + MORE);

        for (var number = 1; number <= CONTROL_PLANES; number++) {
            assertThat(onHost(number, "cat /etc/kubernetes/kubeone/audit-policy.yaml"))
                    .contains("RequestResponse");
            assertThat(flags(number)).contains("AlwaysPullImages", "oidc-issuer-url", "admission-control-config-file");
        }
        assertThat(onHost(1, KUBECTL + "-n kube-system get deployment coredns -o jsonpath={.status.readyReplicas}"))
                .isEqualTo("3");
        assertThat(onHost(1, KUBECTL + "-n kube-system get daemonsets -o name")).doesNotContain("node-local");
    }

    /** A kubelet that starts while its API server is down does not replace a pod whose manifest changes. */
    @Test
    @Order(4)
    void rollsBackAChangeThatAnApiServerRejects() {
        LabCluster.write(cluster.folder().resolve("policy.yaml"), POLICY.replace("Metadata", "Nonsense"));
        var manifest =
                cluster.write("running", hosts + FEATURES + MORE.replace("clientId: kubernetes", "clientId: new"));

        try (var client = cluster.startApply(manifest)) {
            Awaitility.await("the API server to fail")
                    .atMost(Duration.ofMinutes(5))
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> !onHost(1, "grep -rl Nonsense /var/log/pods || true")
                            .isEmpty());
            onHost(1, "systemctl restart kubelet");
            Awaitility.await("the old configuration to be back")
                    .atMost(Duration.ofMinutes(10))
                    .until(() -> client.text().contains("its previous configuration was restored"));
            assertThat(client.text()).contains("was restored, and it responds");
        }
        cluster.client("cancel", "running").mustSucceed();

        assertThat(cluster.client("watch", "running").output()).contains("cancelled");
        assertThat(onHost(1, "cat /etc/kubernetes/kubeone/audit-policy.yaml")).contains("RequestResponse");
        assertThat(flags(1)).contains("--oidc-client-id=kubernetes");
        assertThat(onHost(1, "curl -ks https://127.0.0.1:6443/readyz")).isEqualTo("ok");
    }

    @Test
    @Order(5)
    void disabledFeaturesLeaveNothingBehind() {
        apply("");

        for (var number = 1; number <= CONTROL_PLANES; number++) {
            assertThat(flags(number))
                    .doesNotContain("AlwaysPullImages", "oidc-", "admission-control-", "audit-", "encryption-provider");
            assertThat(onHost(number, "find /etc/kubernetes/kubeone -type f -printf '%f\\n'")
                            .lines())
                    .as("kubeadm's own configuration alone")
                    .isSubsetOf("kubeadm.yaml", "join.yaml");
        }
        assertThat(stored(1, "before")).contains(MARKER);
        assertThat(onHost(1, KUBECTL + "-n kube-system get daemonsets -o name")).contains("node-local");
    }

    private static String flags(int number) {
        return onHost(number, "cat /etc/kubernetes/manifests/kube-apiserver.yaml");
    }
}
