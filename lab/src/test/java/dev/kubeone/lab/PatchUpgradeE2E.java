package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a full upgrade to a patch version that was published, with a new signing key, after the cluster was installed, and
 * a patch of containerd.
 */
@OnLabHosts
@Tag(Tier.UPGRADES)
class PatchUpgradeE2E {
    @Test
    void aClusterIsUpgradedToAVersionThatItsHostsHaveNotHeardOf() {
        try (var cluster = new LabCluster(1, 1, Map.of());
                var repository = new LabRepository(cluster.hosts(), "patch")) {
            repository.change("publish", "1.34.0");
            cluster.install(cluster.write("patch", repository.manifest("patch", "1.34.0")))
                    .mustSucceed();
            repository.change("replace");
            repository.change("publish", "1.34.3");

            try (var upgrade = cluster.startApply(cluster.write("patch", repository.manifest("patch", "1.34.3")))) {
                upgrade.await(Duration.ofMinutes(15)).mustSucceed();
            }

            var versions = cluster.hosts()
                    .onHost(
                            cluster.hosts().controlPlane(1),
                            "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes --no-headers | awk '{print $2, $5}'");
            assertThat(versions.lines()).containsExactly("Ready v1.34.3", "Ready v1.34.3");

            containerdIsPatchedWhileItsNodeIsDrainedUnlessItIsPinned(cluster);
        }
    }

    private static void containerdIsPatchedWhileItsNodeIsDrainedUnlessItIsPinned(LabCluster cluster) {
        var hosts = cluster.hosts();
        var manifest = hosts.manifest("patch");
        var pinned = cluster.write("patch", manifest + "packageSources: {containerd: {version: 2.3.7}}\n");
        cluster.client("apply", "-y", "-m", pinned.toString()).mustSucceed();
        assertThat(cluster.client("patch", "-y", "-m", pinned.toString())
                        .mustSucceed()
                        .output())
                .contains("containerd 2.3.8 is available", "Nothing to do");

        var unpinned = cluster.write("patch", manifest).toString();
        assertThat(cluster.client("patch", "-y", "-m", unpinned).mustSucceed().output())
                .containsSubsequence(
                        hosts.worker(1) + " drain the node: done",
                        "containerd.io 2.3.8-1",
                        hosts.worker(1) + " uncordon the node: done");

        var nodes =
                "kubectl --kubeconfig /etc/kubernetes/admin.conf get nodes -o wide --no-headers | awk '{print $2, $NF}'";
        Awaitility.await("the kubelets to report the new containerd")
                .atMost(Duration.ofMinutes(1))
                .untilAsserted(() -> assertThat(
                                hosts.onHost(hosts.controlPlane(1), nodes).lines())
                        .containsExactly("Ready containerd://2.3.8", "Ready containerd://2.3.8"));
        cluster.client("drift", "-m", unpinned).mustSucceed();
    }
}
