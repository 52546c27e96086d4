package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.DecisionDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "max-unavailable",
        description = {
            "Set how many worker nodes per group are upgraded in parallel.",
            "The change takes effect with the next batch."
        },
        footer = {"", "Example:", "  kubeone-client set max-unavailable prod 25%%"})
final class SetMaxUnavailableCommand implements Callable<Integer> {
    @ParentCommand
    private SetCommand set;

    @Mixin
    private ClusterArgument cluster;

    @Parameters(index = "1", paramLabel = "N|P%%", description = "Number of hosts, or a percentage of each group.")
    private String limit;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--reason",
            defaultValue = "",
            paramLabel = "TEXT",
            description = "Reason to record in the run history.")
    private String reason;

    @Override
    public Integer call() {
        var root = set.root();
        var name = cluster.name();
        try (var server = root.connect(Purpose.LOOK)) {
            return new DecisionDialogue(output.screen(root)).setMaxUnavailable(name, limit, reason, server);
        }
    }
}
