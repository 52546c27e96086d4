package dev.kubeone.lab;

import static dev.kubeone.lab.UpgradedCluster.await;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests an install with faults: a power failure during package installation, a reboot, a network outage and a killed
 * worker. Then verifies that the files referenced by the manifest take effect on the control plane nodes, and upgrades
 * to the next minor release while the worker is killed during steps.
 */
@OnLabHosts.SideBySide
@ResourceLock(LabHosts.SECOND)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class InterruptedE2E {
    private static final String FROM = "1.33.4";
    private static final String TO = "1.34.3";
    private static final Duration PHASE_LIMIT = Duration.ofMinutes(4);
    private static final String KUBECTL = "kubectl --kubeconfig /etc/kubernetes/admin.conf ";

    /** Kills dpkg repeatedly until the package is half-installed: registered, but without its files. */
    private static final String CUT_OFF = """
            install -d /etc/apt/keyrings
            curl -fsSL https://download.docker.com/linux/debian/gpg | gpg --batch --yes --dearmor -o /etc/apt/keyrings/cut.gpg
            echo 'deb [signed-by=/etc/apt/keyrings/cut.gpg] https://download.docker.com/linux/debian bookworm stable' \
              >/etc/apt/sources.list.d/cut.list
            apt-get -qq update
            state() { dpkg-query -W -f '${db:Status-Status}' containerd.io 2>/dev/null || true; }
            for _ in $(seq 20); do
              setsid apt-get -qq -y install containerd.io >/dev/null 2>&1 &
              while kill -0 $! 2>/dev/null && [ "$(state)" != half-installed ]; do :; done
              kill -9 -- -$! 2>/dev/null || true
              pkill -9 -x dpkg || true
              while pgrep -x dpkg >/dev/null; do :; done
              if [ "$(state)" = half-installed ]; then break; fi
              dpkg --configure -a && apt-get -qq -y purge containerd.io >/dev/null
            done
            rm /etc/apt/sources.list.d/cut.list
            state
            """;

    /** Logs only the request bodies for ConfigMaps. */
    private static final String POLICY = """
            apiVersion: audit.k8s.io/v1
            kind: Policy
            omitStages: [RequestReceived]
            rules:
              - {level: Request, verbs: [create], resources: [{group: "", resources: [configmaps]}]}
              - level: None
            """;

    private static final String LIMITS = """
            apiVersion: eventratelimit.admission.k8s.io/v1alpha1
            kind: Configuration
            limits: [{type: Namespace, qps: 1, burst: 3, cacheSize: 100}]
            """;

    private static final String SELECTORS = """
            podNodeSelectorPluginConfig:
              clusterDefaultNodeSelector: zone=usual
              batch: zone=night
            """;

    private static final String FEATURES = """
            certificateAuthority: {file: ca.pem}
            features:
              encryptionProviders: {enable: true}
              staticAuditLog: {enable: true, config: {policyFilePath: ./audit.yaml}}
              eventRateLimit: {enable: true, config: {configFilePath: limits.yaml}}
              podNodeSelector: {enable: true, config: {configFilePath: selectors.yaml}}
            """;

    /** A kubelet left by an installation from archives, which shadows the packaged binary. */
    private static final String OLD_KUBELET = """
            printf '#!/bin/sh\\necho Kubernetes v1.29.3\\n' >/usr/local/bin/kubelet
            chmod 755 /usr/local/bin/kubelet
            """;

    /**
     * Simulates a reboot while the package was being unpacked. The repository for its version is no longer configured.
     */
    private static final String CUT_OFF_KUBECTL = """
            sed -i '/^Package: kubectl$/,/^$/s/^Status: .*/Status: hold reinstreq half-installed/' /var/lib/dpkg/status
            rm /usr/bin/kubectl
            dpkg-query -W -f '${db:Status-Eflag}' kubectl
            """;

    /**
     * Adds a SAN to the API server certificate, a custom DNS zone, and settings for the kubelets, CoreDNS and
     * kube-proxy.
     */
    private static final String CHANGE_BY_HAND = """
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl -n kube-system get configmap kubeadm-config -o yaml |
              sed 's/^\\( *\\)certSANs:$/&\\n\\1- admin.example.test/' | kubectl replace -f -
            kubectl -n kube-system get configmap coredns -o yaml |
              sed 's/^\\( *\\)Corefile: |$/&\\n\\1  corp.test:53 {\\n\\1      errors\\n\\1  }/' | kubectl replace -f -
            kubectl -n kube-system get configmap kubelet-config -o yaml |
              sed 's/^\\( *\\)cgroupDriver: .*/&\\n\\1maxPods: 200/' | kubectl replace -f -
            echo 'registryPullQPS: 7' >>/var/lib/kubelet/config.yaml
            kubectl -n kube-system set resources deployment coredns --limits=memory=512Mi
            kubectl -n kube-system get configmap kube-proxy -o yaml |
              sed 's/metricsBindAddress: .*/metricsBindAddress: 0.0.0.0:10249/' | kubectl replace -f -
            """;

    private static final String CHANGED = """
            export KUBECONFIG=/etc/kubernetes/admin.conf
            kubectl -n kube-system get configmap coredns -o jsonpath='{.data.Corefile}'
            kubectl -n kube-system get deployment coredns -o jsonpath='{.spec.template.spec.containers[0].resources.limits}'
            kubectl -n kube-system get configmap kube-proxy -o jsonpath='{.data}'
            """;

    private static LabCluster cluster;

    @BeforeAll
    static void hosts() {
        cluster = new LabCluster(LabHosts.second(2, 1), Map.of());
        LabCluster.write(cluster.folder().resolve("audit.yaml"), POLICY);
        LabCluster.write(cluster.folder().resolve("limits.yaml"), LIMITS);
        LabCluster.write(cluster.folder().resolve("selectors.yaml"), SELECTORS);
        Program.run(
                        Map.of(),
                        "openssl",
                        "req",
                        "-x509",
                        "-newkey",
                        "ec",
                        "-pkeyopt",
                        "ec_paramgen_curve:prime256v1",
                        "-nodes",
                        "-subj",
                        "/CN=authority of the test",
                        "-keyout",
                        "/dev/null",
                        "-out",
                        cluster.folder().resolve("ca.pem").toString())
                .mustSucceed();
    }

    @AfterAll
    static void remove() {
        if (cluster != null) {
            cluster.close();
        }
    }

    private static String onLeader(String line) {
        return cluster.hosts().onHost(cluster.hosts().controlPlane(1), line);
    }

    @BeforeEach
    void install() {
        cluster.once(InterruptedE2E::installInterrupted);
    }

    private static void installInterrupted() {
        var hosts = cluster.hosts();
        var manifest = cluster.write("beside", manifest(FROM));
        assertThat(hosts.onHost(hosts.controlPlane(1), CUT_OFF)).endsWith("half-installed");
        hosts.onHost(hosts.worker(1), OLD_KUBELET);

        try (var client = cluster.startInstall(manifest)) {
            await(client, "packages on the worker", PHASE_LIMIT, () -> hosts.runsSoon(hosts.worker(1), "dpkg"));
            hosts.lab("reboot", hosts.worker(1));
            await(client, "kubeadm init", PHASE_LIMIT, () -> hosts.runsSoon(hosts.controlPlane(1), "kubeadm"));
            replaceWorker();
            hosts.lab("net", "cut", hosts.controlPlane(1), "30");
            await(client, "kubeadm join", PHASE_LIMIT, () -> hosts.runsSoon(hosts.controlPlane(2), "kubeadm"));
            replaceWorker();
            client.await(Duration.ofMinutes(8)).mustSucceed();
        }
    }

    private static String manifest(String version) {
        return cluster.hosts().manifest("beside").replace(TO, version) + FEATURES;
    }

    @Test
    @Order(0)
    void hostsThatRebootACutConnectionAndKilledWorkersDoNotKeepTheInstallFromItsEnd() {
        assertEveryHostAt(FROM);
        assertThat(cluster.hosts().onHost(cluster.hosts().worker(1), "kubelet --version"))
                .startsWith("Kubernetes v" + FROM);
    }

    @Test
    @Order(1)
    void theAuditLogFollowsThePolicy() {
        onLeader(KUBECTL + "create configmap seen --from-literal=word=mark3r-of-a-policy");

        Awaitility.await("the audit log")
                .atMost(Duration.ofSeconds(20))
                .until(() -> controlPlanes()
                                .mapToInt(host -> Integer.parseInt(cluster.hosts()
                                        .onHost(
                                                host,
                                                "grep -c mark3r-of-a-policy /var/log/kubernetes/audit.log || true")
                                        .strip()))
                                .sum()
                        == 1);
        assertThat(onLeader("grep -vc '\"resource\":\"configmaps\"' /var/log/kubernetes/audit.log || true")
                        .strip())
                .as("lines about anything else")
                .isEqualTo("0");
    }

    /** The load balancer can route a request to any of these hosts. */
    private static Stream<String> controlPlanes() {
        return Stream.of(cluster.hosts().controlPlane(1), cluster.hosts().controlPlane(2));
    }

    @Test
    @Order(2)
    void eventsBeyondTheLimitAreRefused() {
        var event = """
                {"apiVersion":"v1","kind":"Event","metadata":{"generateName":"e-","namespace":"default"},\
                "involvedObject":{"kind":"Pod","name":"a","namespace":"default"}}""";

        var said =
                onLeader("yes '" + event + "' | head -n 12 | " + KUBECTL + "create --validate=false -f - 2>&1 || true");

        assertThat(said.lines().filter(line -> line.contains("limit reached")))
                .as(said)
                .hasSizeGreaterThan(2);
    }

    @Test
    @Order(3)
    void podsGetTheSelectorsOfTheirNamespacesAndTheClustersOwnGetNone() {
        onLeader(KUBECTL + "create namespace batch");
        onLeader(KUBECTL + "annotate namespace batch scheduler.alpha.kubernetes.io/node-selector=zone=night");
        for (var namespace : new String[] {"default", "batch"}) {
            Awaitility.await("the service account of " + namespace)
                    .atMost(Duration.ofSeconds(20))
                    .until(() -> cluster.hosts()
                                    .tryOnHost(
                                            cluster.hosts().controlPlane(1),
                                            KUBECTL + "-n " + namespace
                                                    + " run probe --image=registry.k8s.io/pause:3.10")
                                    .code()
                            == 0);
        }

        assertThat(selector("default")).isEqualTo("{\"zone\":\"usual\"}");
        assertThat(selector("batch")).isEqualTo("{\"zone\":\"night\"}");
        // Static pods may have been created before their namespace was exempted. The scheduler ignores their selectors.
        assertThat(onLeader(KUBECTL + "-n kube-system get pods -l 'tier!=control-plane'"
                        + " -o jsonpath='{.items[*].spec.nodeSelector}'"))
                .doesNotContain("usual");
        // Component images may still be downloading when an install finishes.
        Awaitility.await("all pods of the cluster's own to run")
                .atMost(Duration.ofSeconds(60))
                .untilAsserted(() -> assertThat(onLeader(KUBECTL + "-n kube-system get pods --no-headers")
                                .lines())
                        .allMatch(pod -> pod.contains(" Running ")));
    }

    @Test
    @Order(4)
    void hostsAndPodsTrustTheCertificates() throws IOException {
        var ca = Files.readString(cluster.folder().resolve("ca.pem"));

        assertThat(onLeader("openssl verify -CAfile /etc/ssl/certs/ca-certificates.crt /etc/kubeone/ca-bundle.pem"))
                .contains("OK");
        assertThat(onLeader(KUBECTL + "-n kube-system get configmap ca-bundle -o jsonpath='{.data.ca-bundle\\.pem}'"))
                .isEqualToIgnoringWhitespace(ca);
    }

    @Test
    @Order(5)
    void secretsAreEncryptedFromTheBeginning() {
        onLeader(KUBECTL + "create secret generic first --from-literal=word=mark3r-of-a-secret");

        assertThat(
                        onLeader(
                                KUBECTL + "-n kube-system exec etcd-"
                                        + cluster.hosts().controlPlane(1)
                                        + " -- etcdctl --cacert /etc/kubernetes/pki/etcd/ca.crt --cert /etc/kubernetes/pki/etcd/peer.crt"
                                        + " --key /etc/kubernetes/pki/etcd/peer.key get /registry/secrets/default/first | LC_ALL=C tr -cd '[:print:]'"))
                .contains("k8s:enc:secretbox:v1:")
                .doesNotContain("mark3r");
    }

    @Test
    @Order(6)
    void aSecondRunHasNothingToDo() {
        var ended = cluster.client(
                        "apply",
                        "-y",
                        "-m",
                        cluster.folder().resolve("beside.yaml").toString())
                .mustSucceed();

        assertThat(ended.output()).containsIgnoringCase("nothing to do");
    }

    @Test
    @Order(7)
    void theUpgradeEndsAlthoughTheWorkerIsKilledInTheMiddleOfItsSteps() {
        var hosts = cluster.hosts();
        var wanted = cluster.write("beside", manifest(TO));
        hosts.onHost(hosts.controlPlane(1), CHANGE_BY_HAND);
        assertThat(cluster.client("plan", "--upgrade", "-m", wanted.toString()).output())
                .as("what an upgrade would lose, and nothing that the manifest asks for")
                .contains("not in the manifest: apiServer.certSANs: admin.example.test, kubelet.maxPods: 200; to keep")
                .containsPattern("reverts a manual change: .*registryPullQPS: 7");
        assertThat(hosts.onHost(hosts.worker(1), CUT_OFF_KUBECTL)).isEqualTo("reinstreq");
        try (var client = cluster.startUpgrade(wanted)) {
            killWhenItHasBegun(client, hosts.controlPlane(1), "KubeadmUpgradeApply");
            killWhenItHasBegun(client, hosts.controlPlane(2), "KubeadmUpgradeNode");
            killWhenItHasBegun(client, hosts.controlPlane(2), "UpgradeKubelet");
            client.await(Duration.ofMinutes(12)).mustSucceed();
        }
        assertEveryHostAt(TO);
        assertThat(hosts.onHost(hosts.controlPlane(1), CHANGED))
                .as("manual changes are preserved")
                .contains("corp.test:53", "512Mi", "metricsBindAddress: 0.0.0.0:10249");
        assertThat(cluster.client("history", "beside").mustSucceed().output())
                .as("the run history, including killed workers")
                .contains(
                        ": kubeadm upgrade apply done",
                        ": upgrade the kubelet done",
                        "previous failure: the worker stopped");

        var again =
                cluster.client("start-upgrade", "-y", "-m", wanted.toString()).mustSucceed();
        assertThat(again.output()).contains("othing to do");
    }

    private static void assertEveryHostAt(String version) {
        var hosts = cluster.hosts();
        UpgradedCluster.assertEveryHostAt(
                cluster, version, List.of(hosts.controlPlane(1), hosts.controlPlane(2)), List.of(hosts.worker(1)));
    }

    private static String selector(String namespace) {
        return onLeader(KUBECTL + "-n " + namespace + " get pod probe -o jsonpath='{.spec.nodeSelector}'");
    }

    private static void killWhenItHasBegun(Program client, String host, String step) {
        UpgradedCluster.awaitStep(cluster.hosts(), client, host, step);
        replaceWorker();
    }

    private static void replaceWorker() {
        cluster.killWorker();
        cluster.startWorker();
    }
}
