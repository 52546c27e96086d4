package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/**
 * A control plane with the Rust coreutils and sudo-rs, one with dnf, and worker nodes with Ubuntu 22.04 and 24.04. They have
 * firewalls and other container runtimes.
 */
class SystemsChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("uutils dnf jammy noble", 2, 2);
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
