package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.HistoryDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "history",
        description = "List a cluster's runs and show the steps and decisions of one run.",
        footer = {"", "Example:", "  kubeone-client history prod"})
final class HistoryCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Option(
            names = "--run",
            defaultValue = "",
            paramLabel = "ID",
            description = "Run to show. Default: the latest run.")
    private String run;

    @Override
    public Integer call() {
        var name = cluster.name();
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new HistoryDialogue(output.screen(root)).run(name, run, server);
        }
    }
}
