package dev.kubeone.model.messages;

import dev.kubeone.model.plan.RunKind;
import java.util.List;

/**
 * A notification about a run.
 *
 * @param event "waiting" if the run needs an operator, "fixed" if it repaired drift, or "ended" if it finished
 *     unsuccessfully
 * @param state the run state, such as "needs attention" or "failed"
 * @param what one sentence that describes what the run is waiting for or why it finished
 * @param next the suggested command
 * @param done the completed steps; only for "fixed"
 */
public record RunNotice(
        String event,
        String cluster,
        RunKind kind,
        String runId,
        String state,
        String what,
        String next,
        List<String> done) {
    public static final String WAITING = "waiting";
    public static final String FIXED = "fixed";
    public static final String ENDED = "ended";

    public RunNotice {
        done = List.copyOf(done);
    }
}
