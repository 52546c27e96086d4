package dev.kubeone.lab.chain;

import dev.kubeone.lab.LabHosts;
import java.util.List;

/**
 * Control planes with Ubuntu 24.04, with the Rust coreutils and sudo-rs, and with dnf, and a worker node with Ubuntu 22.04.
 * They have firewalls and other container runtimes.
 */
class SystemsChainE2E extends Chain {
    @Override
    LabHosts hosts() {
        return LabHosts.ofChain("noble uutils dnf jammy", 3, 1);
    }

    @Override
    List<Scenario> scenarios() {
        return List.of(
                new InstallOnUsedSystems(),
                new UpgradeAndRestoreItsSnapshot(),
                new CheckGates(),
                new RunEtcdCommands(),
                new FillEtcd(),
                new ResetUsedSystems());
    }
}
