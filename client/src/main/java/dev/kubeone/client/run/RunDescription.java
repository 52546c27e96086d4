package dev.kubeone.client.run;

import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.RunAttributes;
import io.temporal.client.WorkflowExecutionMetadata;
import java.time.Instant;
import java.util.Arrays;
import java.util.Locale;

/**
 * The server's description of a run, which is available without a worker.
 *
 * @param requestedBy the user@machine that started the run, or "" if unknown
 * @param summary a one-line description, or ""
 * @param startedAtMs epoch milliseconds
 * @param closedAtMs epoch milliseconds, or 0 while the run is open
 * @param outcome the name of the run state, or "" if the search attributes are not registered on the server
 */
public record RunDescription(
        String cluster,
        String workflowId,
        String runId,
        ServerState state,
        String requestedBy,
        String summary,
        long startedAtMs,
        long closedAtMs,
        String outcome) {
    static final String CLUSTER = "cluster";
    static final String REQUESTED_BY = "requestedBy";
    static final String SUMMARY = RunAttributes.SUMMARY;

    static RunDescription of(WorkflowExecutionMetadata data) {
        var execution = data.getExecution();
        return new RunDescription(
                clusterOf(data),
                execution.getWorkflowId(),
                execution.getRunId(),
                ServerState.of(data.getStatus()),
                memo(data, REQUESTED_BY),
                memo(data, SUMMARY),
                started(data),
                millis(data.getCloseTime()),
                outcome(data));
    }

    /** Returns the final state reported by the run, such as "drift found", or the server's state if there is none. */
    public String stateText() {
        return Arrays.stream(RunState.values())
                // An open run may have no worker, and a terminated run never reported a final state.
                .filter(known -> known.name().equals(outcome) && known.over() && closedAtMs > 0)
                .findFirst()
                .map(Words::of)
                .orElseGet(() -> state.name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }

    private static String outcome(WorkflowExecutionMetadata data) {
        var value = data.getTypedSearchAttributes().get(RunAttributes.STATE);
        return value == null ? "" : value;
    }

    public RunReference reference() {
        return new RunReference(workflowId, runId);
    }

    /** A run that continued as new started before its current execution. */
    private static long started(WorkflowExecutionMetadata data) {
        var decoded = data.getMemo(RunAttributes.STARTED, Long.class);
        return decoded == null ? millis(data.getStartTime()) : Long.parseLong(decoded.toString());
    }

    private static String clusterOf(WorkflowExecutionMetadata data) {
        var id = data.getExecution().getWorkflowId();
        var named = memo(data, CLUSTER);
        return named.isEmpty() ? id.substring(id.indexOf('/') + 1) : named;
    }

    private static String memo(WorkflowExecutionMetadata data, String key) {
        var value = data.getMemo(key, String.class);
        return value == null ? "" : value.toString();
    }

    private static long millis(Instant time) {
        return time == null ? 0 : time.toEpochMilli();
    }
}
