package dev.kubeone.lab;

import static dev.kubeone.lab.ChangingCluster.KUBECTL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rotates every credential of one cluster under load. The worker is killed in every phase. */
@OnLabHosts.HighlyAvailable
@Chained
@Tag(Tier.ROTATION)
class RotationE2E {
    private static final String PKI = "/etc/kubernetes/pki/";
    static final String CAS = "cd " + PKI + " && sha256sum {,front-proxy-,etcd/}ca.{crt,key}";

    private static LabCluster lab;
    private static LabHosts hosts;
    private static RestoredCluster cluster;
    private static PodProbe pod;

    @BeforeAll
    static void install() {
        lab = new LabCluster(3, 1, Map.of());
        hosts = lab.hosts();
        cluster = new RestoredCluster(
                lab, lab.write("rotation", hosts.manifest("rotation") + RestoredCluster.ENCRYPTION));
        cluster.client("apply", "-y").mustSucceed();
        cluster.writeData();
        pod = new PodProbe(hosts);
    }

    @AfterAll
    static void remove() {
        if (lab != null) {
            lab.close();
        }
    }

    @Test
    @Order(1)
    void theCasAreReplacedAndTheOldKubeconfigIsRefused() {
        onFirst("cp /etc/kubernetes/admin.conf /root/leaked.conf; cp " + PKI + "ca.crt /root/old-ca.crt");
        var before = onFirst(CAS).lines().toList();

        underLoad("CA", probe -> {
            phase("ca");
            probe.reloadKubeconfig();
            assertThat(cluster.client("drift").mustSucceed().output()).contains("has completed its trust phase");
            assertThat(cluster.client("rotate", "ca", "--dry-run").output())
                    .contains("[NoDependents]", "Deployment default/pod-probe");
            phase("ca", "--restart-workloads");
            probe.reloadKubeconfig();
            assertThat(withLeakedCertificate()).contains("NAME");
            phase("ca");
        });

        assertThat(onFirst(CAS).lines()).doesNotContainAnyElementsOf(before);
        assertThat(withLeakedCertificate()).doesNotContain("NAME").containsPattern("logged in|credentials|certificate");
        assertThat(cluster.kubectl("get configmaps --all-namespaces -o yaml"))
                .doesNotContain(onFirst("tail -3 /root/old-ca.crt | head -1").strip());
        assertFinished();
    }

    @Test
    @Order(2)
    void theServiceAccountKeyIsReplacedAndOldTokensAreRefused() {
        onFirst(KUBECTL + "create token default --duration 24h >/root/token");
        onFirst(KUBECTL + """
                apply -f - <<'END'
                apiVersion: v1
                kind: Secret
                type: kubernetes.io/service-account-token
                metadata: {name: legacy, annotations: {kubernetes.io/service-account.name: default}}
                END
                """);

        underLoad("service account key", probe -> {
            phase("service-account-key");
            phase("service-account-key");
            assertThat(withOldToken()).isEqualTo("200");
            assertThat(cluster.client("rotate", "service-account-key", "--dry-run")
                            .output())
                    .contains("[NoDependents]", "Secret default/legacy");
            cluster.kubectl("delete secret legacy");
            phase("service-account-key");
        });

        assertThat(withOldToken()).isEqualTo("401");
        assertFinished();
    }

    @Test
    @Order(3)
    void theEncryptionKeyIsReplacedAndEverySecretIsReadable() {
        var key = "sed -n 's/^ *secret: //p' " + PKI + "kubeone/encryption.yaml";
        var before = onFirst(key).strip();

        underLoad("encryption key", probe -> IntStream.range(0, 3).forEach(any -> phase("encryption-key")));

        var after = onFirst(key).strip();
        assertThat(after).hasSameSizeAs(before).isNotEqualTo(before);
        assertThat(lab.history("rotation") + lab.workerOutput() + lab.stateFiles())
                .doesNotContain(before, after);
        assertFinished();
    }

    private static void phase(String... arguments) {
        var command = Stream.concat(Stream.of("rotate"), Stream.of(arguments)).toArray(String[]::new);
        assertThat(cluster.killingAt("InstallKeys"::equals, command)).containsExactly("InstallKeys");
    }

    private static void underLoad(String what, Consumer<ApiProbe> action) {
        pod.take();
        var began = Instant.now();
        try (var probe = new ApiProbe(hosts, 10)) {
            action.accept(probe);
            var fromPod = pod.take();
            var failed =
                    fromPod.stream().filter(line -> !line.matches("ok|retried")).toList();
            System.out.println(
                    what + ": " + Duration.between(began, Instant.now()).toSeconds() + " s; " + probe.summary()
                            + "; from the pod " + failed.size() + " of " + fromPod.size() + " failed, "
                            + fromPod.stream().filter("retried"::equals).count() + " retried");
            assertThat(Stream.concat(probe.failed().stream().map(Object::toString), failed.stream()))
                    .isEmpty();
            assertThat(fromPod).hasSizeGreaterThan(probe.sent() / 2);
        }
    }

    private static void assertFinished() {
        for (var n = 1; n <= 3; n++) {
            var host = hosts.controlPlane(n);
            assertThat(hosts.onHost(host, "ls " + PKI + "kubeone")).doesNotContain("rotation", "signing");
            cluster.kubectl(host, "--server https://127.0.0.1:6443 get secrets --all-namespaces");
            cluster.assertData(host);
        }
        // Logs need the kubelet's serving certificate and the API server's client certificate.
        assertThat(cluster.kubectl("logs deployment/pod-probe")).contains("Starting to serve");
        cluster.assertNothingToDo();
    }

    /** Trusts the current CAs, so that only the client certificate is tested. */
    private static String withLeakedCertificate() {
        return hosts.tryOnHost(
                        hosts.controlPlane(1),
                        "kubectl --kubeconfig /root/leaked.conf --certificate-authority " + PKI
                                + "ca.crt get nodes </dev/null 2>&1")
                .output();
    }

    private static String withOldToken() {
        return onFirst("curl -ks -o /dev/null -w '%{http_code}' -H \"Authorization: Bearer $(</root/token)\""
                + " https://127.0.0.1:6443/api/v1/namespaces/default/configmaps");
    }

    private static String onFirst(String line) {
        return hosts.onHost(hosts.controlPlane(1), line);
    }
}
