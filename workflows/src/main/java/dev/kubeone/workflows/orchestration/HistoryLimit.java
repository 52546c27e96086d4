package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.FleetRequest;
import io.temporal.workflow.Workflow;

/** The size at which a rollout stops itself. Temporal would terminate it without a status at 50 MiB or 51,200 events. */
record HistoryLimit(long bytes, long events) {
    static final HistoryLimit DEFAULT = new HistoryLimit(46_000_000, 45_000);
    static final String REASON = "its history is nearly full";

    /** Counts the results that the open runs will add. */
    boolean isReachedBy(FleetRecord fleet) {
        var history = Workflow.getInfo();
        var hosts = fleet.where(FleetMember::hasOpenRun).stream()
                .mapToInt(FleetMember::hosts)
                .sum();
        return (history.getHistorySize() + hosts * FleetRequest.RESULT_BYTES_PER_HOST > bytes
                        || history.getHistoryLength() > events)
                && Workflow.getVersion("full-rollouts-stop", Workflow.DEFAULT_VERSION, 1) == 1;
    }
}
