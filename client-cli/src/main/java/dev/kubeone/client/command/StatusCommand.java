package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.StatusDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "status",
        description = {
            "Show the status of the latest run of one or all clusters.",
            "Estimates the remaining time from earlier runs of the same steps."
        },
        footer = {"", "Example:", "  kubeone-client status prod"})
final class StatusCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private OutputOption output;

    @Option(names = "--all", description = "Show all hosts, even in a large cluster.")
    private boolean all;

    @Parameters(
            index = "0",
            arity = "0..1",
            defaultValue = "",
            paramLabel = "CLUSTER",
            description = "Cluster name. Default: all clusters.")
    private String cluster;

    @Override
    public Integer call() {
        var name = cluster.isEmpty() ? "" : ClusterName.checked(cluster);
        var dialogue = new StatusDialogue(output.screen(root).naming(all));
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return name.isEmpty() ? dialogue.all(server) : dialogue.run(name, server);
        }
    }
}
