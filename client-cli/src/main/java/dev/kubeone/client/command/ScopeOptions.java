package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunScope;
import java.util.Optional;
import picocli.CommandLine.Option;

/** KubeOne's flags that limit or extend what a run changes. */
final class ScopeOptions extends CommandPart {
    @Option(
            names = "--upgrade-machine-deployments",
            description = "With kubeone, upgrade the kubelet of all MachineDeployments. kubeone-client applies the "
                    + "manifest to them unless this is =false.")
    private Optional<Boolean> upgradeMachines = Optional.empty();

    @Option(
            names = "--create-machine-deployments",
            description = "Create missing MachineDeployments; =false skips them. Default: true; with kubeone, only "
                    + "for a new cluster.")
    private Optional<Boolean> createMachines = Optional.empty();

    @Option(names = "--no-init", description = "Only install packages on hosts that are not nodes yet.")
    private boolean noInit;

    @Option(names = "--force-upgrade", hidden = true)
    private boolean forceUpgrade;

    @Option(names = "--force-install", hidden = true)
    private boolean forceInstall;

    @Option(names = "--prune-images", hidden = true)
    private boolean pruneImages;

    RunScope scope() {
        var kubeOne = isKubeOne();
        return new RunScope(
                kubeOne || !upgradeMachines.orElse(true),
                kubeOne && upgradeMachines.orElse(false),
                !createMachines.orElse(true),
                kubeOne && createMachines.isEmpty(),
                noInit);
    }

    boolean preparesOnly() {
        return noInit;
    }

    /** Rejects the flags that this version lacks, and explains those that it does not need. */
    void check() {
        if (pruneImages) {
            throw Unsupported.of(
                    "prune images",
                    "--prune-images",
                    "omit the flag, and afterward run sudo crictl rmi --prune on each host (package cri-tools)");
        }
        if (forceUpgrade) {
            warn("--force-upgrade is not needed: changed settings are applied at any version, "
                    + "and certificates are renewed 30 days before they expire");
        }
        if (forceInstall) {
            warn("--force-install is not needed: packages are set to the manifest's versions");
        }
    }
}
