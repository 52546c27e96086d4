package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(
        name = "start-upgrade",
        description = {
            "Upgrade a cluster to the Kubernetes version in its manifest.",
            "Prints the plan, prompts for approval, and watches the run. Ctrl-C detaches without stopping "
                    + "the run. Does nothing if the cluster is already at that version.",
            "--hosts and --selector limit the workers that are upgraded. All control planes are upgraded."
        },
        footer = {
            "",
            "Examples:",
            "  kubeone-client start-upgrade -m kubeone.yaml",
            "  kubeone-client start-upgrade -m kubeone.yaml --approve-each control-plane"
        })
final class StartUpgradeCommand extends StartRunCommand {
    @Mixin
    private ApproveEachOption approveEach;

    @Mixin
    private AcceptLossOption losses;

    @Mixin
    private HostSelectionOption hosts;

    @Option(names = "--patch", description = "Also install operating system updates and reboot, within the same drain.")
    private boolean patch;

    @Option(names = "--security-only", description = "With --patch, install only security updates.")
    private boolean securityOnly;

    StartUpgradeCommand() {
        super(RunKind.UPGRADE);
    }

    @Override
    RunOptions options() {
        if (securityOnly && !patch) {
            throw FailureKind.USAGE.error("upgrade", "", "--security-only applies only to --patch", "add --patch");
        }
        var options = hosts.addTo(losses.addTo(RunOptions.of(new RunKind.UpgradeOptions(approveEach.each()))));
        return patch
                ? options.and(new RunKind.PatchOptions(
                        true, securityOnly, console().clock().millis()))
                : options;
    }
}
