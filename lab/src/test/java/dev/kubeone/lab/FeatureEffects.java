package dev.kubeone.lab;

import static dev.kubeone.lab.ChangingCluster.KUBECTL;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Features whose files are next to the manifest, and their effects on three control planes. */
record FeatureEffects(LabCluster cluster) {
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

    static final String MANIFEST = """
            certificateAuthority: {file: ca.pem}
            features:
              encryptionProviders: {enable: true}
              staticAuditLog: {enable: true, config: {policyFilePath: ./audit.yaml}}
              eventRateLimit: {enable: true, config: {configFilePath: limits.yaml}}
              podNodeSelector: {enable: true, config: {configFilePath: selectors.yaml}}
            """;

    void writeFiles() {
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

    void assertInEffect() throws IOException {
        theAuditLogFollowsThePolicy();
        eventsBeyondTheLimitAreRefused();
        podsGetTheSelectorsOfTheirNamespacesAndTheClustersOwnGetNone();
        hostsAndPodsTrustTheCertificates();
        secretsAreEncryptedFromTheBeginning();
    }

    private void theAuditLogFollowsThePolicy() {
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

    private void eventsBeyondTheLimitAreRefused() {
        var event = """
                {"apiVersion":"v1","kind":"Event","metadata":{"generateName":"e-","namespace":"default"},\
                "involvedObject":{"kind":"Pod","name":"a","namespace":"default"}}""";

        var said =
                onLeader("yes '" + event + "' | head -n 12 | " + KUBECTL + "create --validate=false -f - 2>&1 || true");

        assertThat(said.lines().filter(line -> line.contains("limit reached")))
                .as(said)
                .hasSizeGreaterThan(2);
    }

    private void podsGetTheSelectorsOfTheirNamespacesAndTheClustersOwnGetNone() {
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

    private void hostsAndPodsTrustTheCertificates() throws IOException {
        var ca = Files.readString(cluster.folder().resolve("ca.pem"));

        assertThat(onLeader("openssl verify -CAfile /etc/ssl/certs/ca-certificates.crt /etc/kubeone/ca-bundle.pem"))
                .contains("OK");
        assertThat(onLeader(KUBECTL + "-n kube-system get configmap ca-bundle -o jsonpath='{.data.ca-bundle\\.pem}'"))
                .isEqualToIgnoringWhitespace(ca);
    }

    private void secretsAreEncryptedFromTheBeginning() {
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

    /** The load balancer can route a request to any of these hosts. */
    private Stream<String> controlPlanes() {
        return IntStream.rangeClosed(1, 3).mapToObj(cluster.hosts()::controlPlane);
    }

    private String selector(String namespace) {
        return onLeader(KUBECTL + "-n " + namespace + " get pod probe -o jsonpath='{.spec.nodeSelector}'");
    }

    private String onLeader(String line) {
        return cluster.hosts().onHost(cluster.hosts().controlPlane(1), line);
    }
}
