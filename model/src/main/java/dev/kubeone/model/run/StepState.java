package dev.kubeone.model.run;

/**
 * The lifecycle state of a step. A {@code PARKED} step has exhausted its attempts and awaits an operator's decision.
 */
public enum StepState {
    PENDING,
    RUNNING,
    PARKED,
    DONE,
    SKIPPED,
    CANCELLED;

    /** Whether the state is terminal for this run. */
    public boolean over() {
        return counts() || this == CANCELLED;
    }

    /**
     * Whether the step counts as progress, which applies to completed and skipped steps. Canceled steps do not count,
     * so a run canceled halfway shows 50 percent.
     */
    public boolean counts() {
        return this == DONE || this == SKIPPED;
    }
}
