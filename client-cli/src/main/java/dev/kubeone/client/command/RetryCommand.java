package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "retry",
        description = "Retry stopped steps that are waiting for a decision.",
        footer = {"", "Example:", "  kubeone-client retry prod"})
final class RetryCommand extends StepDecisionCommand {
    RetryCommand() {
        super("retry");
    }
}
