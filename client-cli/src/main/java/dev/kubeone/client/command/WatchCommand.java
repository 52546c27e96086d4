package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.WatchDialogue;
import dev.kubeone.client.server.Purpose;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

@Command(
        name = "watch",
        description = {
            "Follow the latest run of a cluster until it finishes.",
            "On a terminal, each host has a line that updates in place. Otherwise, progress lines are " + "appended."
        },
        footer = {"", "Example:", "  kubeone-client watch prod"})
final class WatchCommand implements Callable<Integer> {
    @ParentCommand
    private RootCommand root;

    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Mixin
    private TimingsOption timings;

    @Override
    public Integer call() {
        var name = cluster.name();
        try (var server = root.servers().open(root.flags(), Purpose.LOOK)) {
            return new WatchDialogue(timings.applyTo(output.screen(root))).run(name, server);
        }
    }
}
