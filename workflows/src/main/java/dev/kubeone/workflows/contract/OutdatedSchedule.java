package dev.kubeone.workflows.contract;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;

/** A schedule whose manifest a later run has superseded. Its firings change nothing. */
public final class OutdatedSchedule {
    /** The memo key, in the schedule's action and each firing, for the reason why the manifest is outdated. */
    public static final String MEMO = "outdated";

    /** The command that updates the schedule's manifest. */
    public static final String REMEDY = "kubeone-client schedule update -m FILE";

    private OutdatedSchedule() {}

    /** Returns the failure of a firing of an outdated schedule. */
    public static Failure failure(String cluster, String reason) {
        return new Failure(
                FailureKind.REFUSED_BY_GUARD,
                "run the scheduled reconciliation",
                cluster,
                "the schedule's manifest is outdated, so nothing was changed (" + reason + ")",
                REMEDY);
    }
}
