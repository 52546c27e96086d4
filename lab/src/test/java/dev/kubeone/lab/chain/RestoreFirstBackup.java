package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;

/** Restores a backup from before an upgrade, a join and two rotations, on a host that first lacks the space for it. */
final class RestoreFirstBackup extends Scenario {
    private static final String CREDENTIALS = "cat " + PKI + "{ca.crt,sa.pub}";
    private static final String PROCESSES = "pgrep -x 'etcd|kube-apiserver'";

    @Override
    void run() throws IOException {
        var backup = Yaml.read(Files.readString(file("first-backup.json")));
        var credentials = onFirst(CREDENTIALS);
        data().diverge();
        onFirst(
                "mkdir -p /var/lib/etcd-kept && mount -t tmpfs -o size=50m none /var/lib/etcd-kept"
                        + " && cd /var/lib/etcd-kept && mkdir -p {2020010{1,2,3}T000000Z,1-mine}/member 20200104T000000.000Z/.kubeone-part");
        var processes = onFirst(PROCESSES);

        assertThat(client("restore", "-y", backup.path("name").asText())
                        .mustExit(PARKED)
                        .output())
                .contains("/var/lib/etcd-kept has 50 MiB free", "stays revoked", "that key is valid again");
        assertThat(onFirst(PROCESSES)).isEqualTo(processes);
        assertThat(onFirst("ls /var/lib/etcd-kept").lines())
                .containsExactly("1-mine", "20200102T000000Z", "20200103T000000Z");

        onFirst("mount -o remount,size=1g /var/lib/etcd-kept");
        availability.expectOutage();
        invariants.announceRestoreOf(backup);
        try (var client = retry()) {
            finish(client).mustSucceed();
        }

        assertThat(onFirst(CREDENTIALS)).isEqualTo(credentials);
        assertThat(kubectl("-n kube-system get daemonset kube-proxy -o wide"))
                .contains("kube-proxy:v" + AdoptedChainE2E.NEXT);
        data().assertRestored();
        new OwnersSettings(lab, cluster).assertKept();
    }
}
