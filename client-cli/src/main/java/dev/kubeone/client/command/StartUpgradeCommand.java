package dev.kubeone.client.command;

import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.RunKind;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "start-upgrade",
        description = {
            "Upgrade a cluster to the Kubernetes version in its manifest.",
            "Prints the plan, prompts for approval, and watches the run. Ctrl-C detaches without stopping "
                    + "the run. Does nothing if the cluster is already at that version."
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

    StartUpgradeCommand() {
        super(RunKind.UPGRADE);
    }

    @Override
    RunOptions options() {
        return losses.addTo(RunOptions.of(new RunKind.UpgradeOptions(approveEach.each())));
    }
}
