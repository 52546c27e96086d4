package dev.kubeone.workflows.contract;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;

/** A schedule whose manifest a later run has superseded. Its firings change nothing. */
public final class OutdatedSchedule {
    /** Key in the memo of the schedule's action, and so of each firing: why the manifest is outdated. */
    public static final String MEMO = "outdated";

    /** The command that gives a schedule the current manifest. */
    public static final String REMEDY = "kubeone-client schedule update -m FILE";

    private OutdatedSchedule() {}

    /** What a firing fails with. */
    public static Failure failure(String cluster, String reason) {
        return new Failure(
                FailureKind.REFUSED_BY_GUARD,
                "run the scheduled reconciliation",
                cluster,
                "the schedule's manifest is outdated, so nothing was changed (" + reason + ")",
                REMEDY);
    }
}
