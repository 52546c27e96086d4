package dev.kubeone.client.command;

import dev.kubeone.client.follow.RunFollower;
import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Purpose;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.watch.Detach;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(
        name = "watch",
        description = {
            "Follow the latest run of a cluster until it finishes.",
            "On a terminal, each host has a line that updates in place. Otherwise, progress lines are " + "appended."
        },
        footer = {"", "Example:", "  kubeone-client watch prod"})
final class WatchCommand extends Subcommand {
    @Mixin
    private ClusterArgument cluster;

    @Mixin
    private OutputOption output;

    @Mixin
    private TimingsOption timings;

    @Override
    public Integer call() {
        var name = cluster.name();
        try (var server = connect(Purpose.LOOK)) {
            var screen = output.screen().withTimings(timings.enabled());
            var runs = new Runs(server);
            var reference = runs.find(name, "");
            var run = runs.run(reference);
            var follow = new RunFollower(screen.about(run.command()), server, run);
            server.link(reference.workflowId(), reference.runId()).ifPresent(link -> screen.say("Web UI: " + link));
            return Detach.possibleDuring(
                    screen.hints().complete(NextActions.comeBack(name)),
                    console().err(),
                    () -> follow.report(reference, name, follow.toTheEnd(status -> false)));
        }
    }
}
