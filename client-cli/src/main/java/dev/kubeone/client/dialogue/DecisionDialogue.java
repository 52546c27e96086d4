package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.Runs;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import java.util.List;

/** Sends an operator's decision to the active run of a cluster. */
public final class DecisionDialogue {
    private final Screen screen;

    public DecisionDialogue(Screen screen) {
        this.screen = screen;
    }

    /** @param limit how many workers of each group may be unavailable at once, such as "2" or "25%" */
    public int setMaxUnavailable(String cluster, String limit, String reason, Server server) {
        var runs = new Runs(server);
        var answer = runs.decisions(runs.find(cluster, ""))
                .setMaxUnavailable(new LimitRequest(limit, screen.console().who(), reason));
        screen.answer(answer, List.of(cluster + ": " + answer.message()));
        return 0;
    }

    /**
     * @param verb "pause", "resume", "retry", "skip" or "cancel"
     * @param stepId the step, or "" to let the run select it
     */
    public int run(String verb, String cluster, String stepId, String reason, Server server) {
        var request = new DecisionRequest(stepId, screen.console().who(), reason);
        var runs = new Runs(server);
        var answer = runs.decisions(runs.find(cluster, "")).decide(verb, request);
        screen.answer(answer, List.of(cluster + ": " + answer.message()));
        return 0;
    }
}
