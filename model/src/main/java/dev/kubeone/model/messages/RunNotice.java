package dev.kubeone.model.messages;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.plan.RunKind;
import java.util.List;

/**
 * A notification about a run or a rollout.
 *
 * @param event "waiting" if the run needs an operator, "fixed" if it repaired drift, or "ended" if it finished
 *     unsuccessfully
 * @param state the run state, such as "needs attention" or "failed"
 * @param what one sentence that describes what the run is waiting for or why it finished
 * @param next the suggested command
 * @param done the completed steps; only for "fixed"
 * @param fleet "" unless it is about a rollout; then the cluster is the first one that has failed, or ""
 */
public record RunNotice(
        String event,
        String cluster,
        RunKind kind,
        String runId,
        String state,
        String what,
        String next,
        List<String> done,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) String fleet) {
    public static final String WAITING = "waiting";
    public static final String FIXED = "fixed";
    public static final String ENDED = "ended";

    public RunNotice {
        done = List.copyOf(done);
    }
}
