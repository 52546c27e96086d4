package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;

/** A second control plane joins after the switch to new CAs. A rollback returns the old ones to both. */
final class GrowAndRollBackCas extends Scenario {
    @Override
    void run() throws IOException {
        var before = onFirst(RotateCas.CAS);
        onFirst("cp /etc/kubernetes/admin.conf /root/before.conf");
        succeed("rotate", "ca", "--to", "switch", "--restart-workloads", "-y");
        invariants.reconnect();
        assertThat(onFirst(RotateCas.CAS).lines())
                .doesNotContainAnyElementsOf(before.lines().toList());
        assertThat((lab.workerOutput() + lab.stateFiles())
                        .contains(onFirst("sed -n 3p " + PKI + "ca.key").strip()))
                .as("the worker has the new key")
                .isFalse();

        cluster.controlPlanes.add(hosts.controlPlane(2));
        apply();
        assertThat(hosts.onHost(controlPlane(2), "cat /etc/kubernetes/manifests/kube-controller-manager.yaml"))
                .contains("signing-ca.crt");

        assertThat(data().killingAt("InstallKeys"::equals, "rotate", "ca", "--rollback"))
                .containsExactly("InstallKeys");

        for (var host : cluster.controlPlanes) {
            assertThat(hosts.onHost(host, RotateCas.CAS)).as(host).isEqualTo(before);
            assertThat(hosts.onHost(host, "find " + PKI)).doesNotContain("rotation", "signing");
            // Logs need the kubelet's serving certificate and the API server's client certificate.
            assertThat(onFirst("kubectl --kubeconfig /root/before.conf -n kube-system logs etcd-" + host))
                    .contains("ready to serve client requests");
        }
        new OwnersSettings(lab, cluster).assertKept();
    }
}
