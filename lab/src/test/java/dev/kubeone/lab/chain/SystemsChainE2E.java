package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/**
 * Control planes with the Rust coreutils and sudo-rs, with dnf and with Ubuntu 24.04, and a worker node with Ubuntu 22.04. They have
 * firewalls and other container runtimes.
 */
class SystemsChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("uutils dnf noble jammy", 3, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallOnUsedSystems(),
                new UpgradeAndRestoreItsSnapshot(),
                new CheckGates(),
                new RunEtcdCommands(),
                new ResetUsedSystems());
    }
}
