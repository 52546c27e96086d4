package dev.kubeone.model.run;

/** The lifecycle state of a run. */
public enum RunState {
    OBSERVING(false),
    PLANNING(false),
    AWAITING_APPROVAL(true),
    RUNNING(false),
    PAUSED(true),
    NEEDS_ATTENTION(true),
    CANCELLING(false),
    DONE(false),
    NOTHING_TO_DO(false),
    DONE_IN_PART(false),
    /** Drift was detected and reported but not repaired. */
    DRIFT_FOUND(false),
    REFUSED(false),
    CANCELLED(false),
    FAILED(false);

    private final boolean waitsForPerson;

    RunState(boolean waitsForPerson) {
        this.waitsForPerson = waitsForPerson;
    }

    public boolean waitsForPerson() {
        return waitsForPerson;
    }

    /** Whether the run has failed, or was refused or canceled. */
    public boolean failed() {
        return this == FAILED || this == REFUSED || this == CANCELLED;
    }

    public boolean over() {
        return compareTo(DONE) >= 0;
    }
}
