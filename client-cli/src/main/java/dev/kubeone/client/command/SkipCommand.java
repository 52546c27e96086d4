package dev.kubeone.client.command;

import picocli.CommandLine.Command;

@Command(
        name = "skip",
        description = "Skip a stopped step, if the step allows it.",
        footer = {"", "Example:", "  kubeone-client skip prod --step cp-1/PullImages"})
final class SkipCommand extends StepDecisionCommand {
    SkipCommand() {
        super("skip");
    }
}
