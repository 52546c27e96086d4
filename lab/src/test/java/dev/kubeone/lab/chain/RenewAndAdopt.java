package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;

/** Imports the cluster without its API, renews its certificates, and adopts it with the manifest of a second import. */
final class RenewAndAdopt extends Scenario {
    @Override
    void run() throws IOException {
        assertThat(hosts.runs(controlPlane(1), "etcd")).isFalse();
        assertThat(imported()).contains("read from etcd's database", "certificates renew");
        var withoutApi = cluster.text();
        onFirst("test ! -e /var/lib/kubeone");

        shown(0, "certificates", "renew", "-y", "--accept-new-host-keys");
        assertThat(
                        onFirst(
                                "cd /var/lib/kubeone/before-renewal-* && test -s etcd.db && tar -xOf files.tar --wildcards '*/apiserver.crt' | openssl x509 -noout -enddate"))
                .contains("Jan  1 00:00:00 2026");

        assertThat(imported()).contains("maxPods: 250").doesNotContain("etcd's database", "did not report");
        assertThat(cluster.text().replace("kubeletConfig:\n  maxPods: 250\n", ""))
                .isEqualTo(withoutApi);
        assertThat(shown(0, "apply", "--adopt", "-y")).doesNotContain("unreachable", "the manifest lacks");
        assertThat(shown(BLOCKED, "apply", "-y")).contains("UpgradeFirst", "start-upgrade");
    }

    private String imported() throws IOException {
        var output = importCluster(
                "--name", "shop", "--bastion", Files.readString(file("jump-host")), "--bastion-user", "jump");
        System.out.println("$ kubeone-client config import\n" + output);
        assertThat(cluster.controlPlanes).hasSize(3);
        assertThat(output)
                .contains(
                        "kubernetes: " + RescueE2E.OLD,
                        "skipInstallation: true",
                        "label disk=ssd, taint only=db:NoSchedule")
                .doesNotContain(cluster.address(NeglectCluster.SECOND_ADDRESS));
        return output;
    }

    @Override
    boolean endsHealthy() {
        return false;
    }
}
