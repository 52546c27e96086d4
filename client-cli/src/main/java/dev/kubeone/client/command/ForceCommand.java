package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "force",
        description = {
            "Force a stopped step past its safety checks.",
            "Only some steps can be forced. A forced drain deletes pods regardless of their "
                    + "PodDisruptionBudgets. A forced upgrade skips kubeadm's health check Job."
        },
        footer = {"", "Example:", "  kubeone-client force prod --step w-1/DrainNode"})
final class ForceCommand extends StepDecisionCommand {
    ForceCommand() {
        super("force");
    }
}
