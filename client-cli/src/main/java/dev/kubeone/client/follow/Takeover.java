package dev.kubeone.client.follow;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.terminal.Question;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;

/**
 * Cancels the active run of a cluster before a reset. It sends the same decision as {@code cancel}, so the cancellation
 * is recorded and running steps finish first.
 *
 * @param agreed whether to skip the prompt
 */
record Takeover(Screen screen, Server server, Runs runs, boolean agreed) {
    /**
     * Returns true once the run has finished and the cluster is unlocked. Returns false if the user declines, or if the
     * other run is a reset that is making progress.
     */
    boolean take(String cluster) {
        var run = runs.latest(cluster);
        var description = run.describe();
        var reference = description.reference();
        var status = run.awaitSnapshot().status();
        if (status.filter(Takeover::isActiveReset).isPresent()) {
            return false;
        }
        screen.say(cluster + " is locked by another run: " + description.summary() + ", started by "
                + description.requestedBy() + " (run " + description.runId() + ")");
        if (!agreed && !Question.confirmed(screen.console(), question(), "yes")) {
            return false;
        }
        if (status.filter(now -> now.state() == RunState.CANCELLING).isEmpty()) {
            var why = new DecisionRequest("", screen.console().who(), "the cluster is being reset");
            screen.say("Cancellation requested: "
                    + runs.decisions(reference).decide("cancel", why).message());
        }
        var ending = runs.run(reference);
        new RunFollower(screen, server, ending).until(now -> false);
        ending.awaitClosed();
        return true;
    }

    private static boolean isActiveReset(RunStatus status) {
        return status.kind().removesCluster() && !status.state().waitsForPerson();
    }

    private static String question() {
        return "Cancel that run? Its running steps will finish first. Only 'yes' is accepted: ";
    }
}
