package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/** Three hardened control planes behind a virtual IP and a worker node, which run both IP families, have only a bundle and end on the newest release. */
class UpgradesChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("", 3, 1).withIpv6();
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallHardened(),
                new UpgradeToNewest(),
                new LoseImages(),
                new ReplaceHostFromBundle(),
                new RecoverBehindAirGap(),
                new ResetWithKilledWorkers());
    }
}
