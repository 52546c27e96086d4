package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.watch.Detach;

/** Watches the latest run of a cluster. */
public final class WatchDialogue {
    private final Screen screen;

    public WatchDialogue(Screen screen) {
        this.screen = screen;
    }

    public int run(String cluster, Server server) {
        var runs = new Runs(server);
        var reference = runs.find(cluster, "");
        var run = runs.run(reference);
        var follow = new RunFollower(screen.about(run.command()), server, run);
        server.link(reference.workflowId(), reference.runId()).ifPresent(link -> screen.say("Web UI: " + link));
        return Detach.possibleDuring(
                screen.hints().complete(NextActions.comeBack(cluster)),
                screen.around().err(),
                () -> follow.report(reference, cluster, follow.toTheEnd(status -> false)));
    }
}
