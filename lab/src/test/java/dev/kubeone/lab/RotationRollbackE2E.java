package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Rolls back a rotation of the CAs after its switch, on a cluster that has grown in the meantime. */
@OnLabHosts
@Tag(Tier.LIFECYCLE)
class RotationRollbackE2E {
    private static final String PKI = "/etc/kubernetes/pki/";

    @Test
    void theOldCasReturnAlsoOnAControlPlaneThatJoinedAfterTheSwitch() {
        try (var lab = new LabCluster(2, 0, Map.of())) {
            var hosts = lab.hosts();
            var first = hosts.controlPlane(1);
            var second = hosts.controlPlane(2);
            var cluster = new ChangingCluster(lab, "rollback", hosts.manifest("rollback"), "");
            cluster.controlPlanes.add(first);
            cluster.apply().mustSucceed();
            cluster.writeData();
            var commands = new RestoredCluster(lab, cluster.manifest());
            var before = hosts.onHost(first, RotationE2E.CAS);
            hosts.onHost(first, "cp /etc/kubernetes/admin.conf /root/before.conf");

            commands.client("rotate", "ca", "--to", "switch", "-y").mustSucceed();
            assertThat(hosts.onHost(first, RotationE2E.CAS).lines())
                    .doesNotContainAnyElementsOf(before.lines().toList());
            var newKey = hosts.onHost(first, "sed -n 3p " + PKI + "ca.key").strip();
            assertThat(lab.workerOutput() + lab.stateFiles()).doesNotContain(newKey);
            cluster.controlPlanes.add(second);
            cluster.apply().mustSucceed();
            assertThat(hosts.onHost(second, "cat /etc/kubernetes/manifests/kube-controller-manager.yaml"))
                    .contains("signing-ca.crt");

            assertThat(commands.killingAt("InstallKeys"::equals, "rotate", "ca", "--rollback"))
                    .containsExactly("InstallKeys");

            for (var host : cluster.controlPlanes) {
                assertThat(hosts.onHost(host, RotationE2E.CAS)).as(host).isEqualTo(before);
                assertThat(hosts.onHost(host, "find " + PKI)).doesNotContain("rotation", "signing");
                // Logs need the kubelet's serving certificate and the API server's client certificate.
                assertThat(hosts.onHost(
                                first, "kubectl --kubeconfig /root/before.conf -n kube-system logs etcd-" + host))
                        .contains("ready to serve client requests");
            }
            cluster.assertHealthy();
        }
    }
}
