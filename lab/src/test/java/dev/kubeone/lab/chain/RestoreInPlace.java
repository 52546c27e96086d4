package dev.kubeone.lab.chain;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.lab.LabCluster;
import dev.kubeone.lab.RestoredCluster;
import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.steps.render.Yaml;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;

/** Unusable backups are refused before anything stops. A good one is restored, and the worker is killed while the data is replaced. */
final class RestoreInPlace extends Scenario {
    @Override
    void run() throws IOException {
        succeed("backup", "create");
        refuseUnusableBackups();
        data().diverge();
        var revision = revision();
        availability.expectOutage();
        var backups = invariants.backups();
        invariants.announceRestoreOf(backups.get(0));

        killingAt(List.of("StopControlPlane", "ReplaceEtcdData"), "restore", "latest");

        data().assertRestored();
        assertThat(revision()).isGreaterThan(revision + 1_000_000_000);
        assertThat(invariants.backups())
                .as("with the backup of the state before the restore")
                .hasSize(backups.size() + 1);
        hosts.onHost(controlPlane(3), "test -s /var/lib/etcd-kept/*/member/snap/db");
        assertThat(hosts.journal(controlPlane(1)).finishedAndStartedAgain()).isEmpty();
        assertThat(lab.history(cluster.name()) + lab.workerOutput())
                .doesNotContain(RestoredCluster.SECRET, "PRIVATE KEY");
    }

    private void refuseUnusableBackups() throws IOException {
        var before = processes();
        assertThat(client("etcd", "recover", "-y").mustExit(BLOCKED).output()).contains("etcd has quorum");
        var archive = file("copy.tar.age");
        succeed("backup", "download", "latest", archive.toString());
        var otherKey = LabCluster.write(file("other.key"), AgeKey.generate().file());
        assertThat(client("restore", "-y", "--file", archive.toString(), "--key", otherKey.toString())
                        .mustExit(15)
                        .output())
                .contains("key");
        var renamed = lab.write("other", cluster.text().replace("name: \"" + cluster.name(), "name: \"other"));
        assertThat(lab.client("restore", "-y", "--file", archive.toString(), "-m", renamed.toString())
                        .mustExit(BLOCKED)
                        .output())
                .contains("belongs to cluster " + cluster.name());

        var name = invariants.backups().get(0).path("name").asText();
        var bytes = Files.readAllBytes(archive);
        bytes[bytes.length - 100] ^= 1;
        Files.write(file("state/snapshots/_backups/" + cluster.name() + "/" + name + ".tar.age"), bytes);
        assertThat(client("restore", "-y", "latest").mustExit(BLOCKED).output()).contains("damaged");
        lab.client("backup", "import", archive.toString()).mustSucceed();
        assertThat(processes()).isEqualTo(before);
    }

    private List<String> processes() {
        return cluster.controlPlanes.stream()
                .map(host -> hosts.onHost(host, "pgrep -x 'etcd|kube-apiserver|kubelet'"))
                .toList();
    }

    private long revision() {
        return Yaml.read(kubectl("get --raw /api/v1/namespaces?limit=1"))
                .at("/metadata/resourceVersion")
                .asLong();
    }
}
