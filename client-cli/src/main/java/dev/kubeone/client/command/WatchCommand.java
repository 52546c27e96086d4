package dev.kubeone.client.command;

import dev.kubeone.client.dialogue.RunFollower;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.watch.Detach;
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
        try (var server = root.connect(Purpose.LOOK)) {
            var screen = timings.applyTo(output.screen(root));
            var runs = new Runs(server);
            var reference = runs.find(name, "");
            var run = runs.run(reference);
            var follow = new RunFollower(screen.about(run.command()), server, run);
            server.link(reference.workflowId(), reference.runId()).ifPresent(link -> screen.say("Web UI: " + link));
            return Detach.possibleDuring(
                    screen.hints().complete(NextActions.comeBack(name)),
                    root.console().err(),
                    () -> follow.report(reference, name, follow.toTheEnd(status -> false)));
        }
    }
}
