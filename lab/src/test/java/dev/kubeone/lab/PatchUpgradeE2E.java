package dev.kubeone.lab;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.Tier;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a full upgrade to a patch version that was published, with a new signing key, after the cluster was installed.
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
        }
    }
}
