package dev.kubeone.client.command;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(
        name = "set",
        description = {"Change a setting of a run in progress.", "The change takes effect at the next safe point."},
        footer = {"", "Example:", "  kubeone-client set max-unavailable prod 3"})
final class SetCommand extends GroupCommand {

    @Command(
            name = "max-unavailable",
            description = {
                "Set how many worker nodes per group are upgraded in parallel.",
                "The change takes effect with the next batch."
            },
            footer = {"", "Example:", "  kubeone-client set max-unavailable prod 25%%"})
    int maxUnavailable(
            @Mixin DecisionOptions decision,
            @Parameters(
                            index = "1",
                            paramLabel = "N|P%%",
                            description = "Number of hosts, or a percentage of each group.")
                    String limit) {
        return decision.setMaxUnavailable(limit);
    }
}
