package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.sealing.age.AgeKey;
import dev.kubeone.testing.Tier;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Loses all hosts, the worker's state and the Temporal server, and rebuilds the cluster from an archive and its key. The
 * new worker is killed at every step.
 */
@OnLabHosts.HighlyAvailable
@Tag(Tier.RECOVERY)
class DisasterDrillE2E {

    private static final int CONTROL_PLANES = 3;

    @Test
    void rebuildsOnNewHostsWithOtherAddresses(@TempDir Path safe) {
        var archive = safe.resolve("drill.tar.age").toString();
        var key = LabCluster.write(safe.resolve("backup.key"), AgeKey.generate().file())
                .toString();
        String kubeconfig;
        Path lostState;
        try (var lost = new LabCluster(LabHosts.second(1, 1), Map.of())) {
            var data = new RestoredCluster(lost, manifest(lost));
            data.client("apply", "-y").mustSucceed();
            data.writeData();
            data.kubectl("create deployment web --image=docker.io/library/busybox:1.35 -- sleep 86400");
            data.client("backup", "create", "--key", key).mustSucceed();
            data.client("backup", "download", "latest", archive).mustSucceed();
            kubeconfig = lost.hosts().onHost(lost.hosts().controlPlane(1), "cat /etc/kubernetes/admin.conf");
            lostState = lost.folder().resolve("state");
        }
        Program.run(Map.of(), "rm", "-r", lostState.toString()).mustSucceed();

        try (var rebuilt = new LabCluster(CONTROL_PLANES, 1, Map.of())) {
            var hosts = rebuilt.hosts();
            var data = new RestoredCluster(rebuilt, manifest(rebuilt));
            var older = rebuilt.write(
                    "older",
                    hosts.manifest("drill")
                            .replace("1.34.3", "1.33.4")
                            .replace("clusterNetwork:\n", "clusterNetwork:\n  podSubnet: 10.200.0.0/16\n"));
            var refused = rebuilt.client("restore", "-y", "--file", archive, "--key", key, "-m", older.toString());
            assertThat(refused.output())
                    .contains(
                            "the backup is from Kubernetes 1.34.3, which 1.33.4 cannot run",
                            "encryption is disabled",
                            "the manifest has podSubnet 10.200.0.0/16");
            assertThat(refused.code()).isEqualTo(21);

            assertThat(data.killingAtEveryStep("restore", "--file", archive, "--key", key))
                    .contains(
                            "UploadSnapshot",
                            "PrepareRestore",
                            "RemoveLostNodes",
                            "KubeadmInit",
                            "RemoveLostPods",
                            "JoinWorker");

            data.assertData(hosts.controlPlane(CONTROL_PLANES));
            hosts.onHost(hosts.controlPlane(1), "grep -qa k8s:enc:secretbox /var/lib/etcd/member/snap/db");
            assertThat(hosts.tryOnHost(
                                    hosts.controlPlane(1),
                                    "grep -a " + RestoredCluster.SECRET + " /var/lib/etcd/member/snap/db")
                            .code())
                    .as("the Secret is stored encrypted")
                    .isEqualTo(1);
            assertThat(rebuilt.nodes())
                    .containsExactlyElementsOf(
                            hosts.names().stream().map(host -> host + " Ready").toList());
            data.kubectl("wait --for=condition=Available --timeout=15s deployment/web");
            assertThat(hosts.onHost(hosts.controlPlane(1), "grep certificate-authority-data /etc/kubernetes/admin.conf")
                            .strip())
                    .isSubstringOf(kubeconfig);
            assertThat(rebuilt.history("drill") + rebuilt.workerOutput()).doesNotContain("PRIVATE KEY");
            data.assertNothingToDo();
        }
    }

    private static Path manifest(LabCluster cluster) {
        return cluster.write("drill", cluster.hosts().manifest("drill") + RestoredCluster.ENCRYPTION);
    }
}
