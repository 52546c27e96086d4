package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import dev.kubeone.testing.Tier;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** Follows docs/guides/rescue.md with a neglected cluster of three control planes and a worker node. */
@Tag(Tier.RELEASE)
class RescueE2E extends Chain {
    static final String OLD = "1.30.3";

    /** The second worker is only the jump host. */
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 3, 2);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new NeglectCluster(),
                new RenewAndAdopt(),
                new RestoreOldRelease(),
                new UpgradeOldRelease(),
                new UpgradeThreeReleases());
    }

    @Override
    String name() {
        return "rescue";
    }
}
