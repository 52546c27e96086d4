package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.run.RunState;

/** The current phase of a run and what it is waiting for. */
final class RunPhase {
    private RunState state = RunState.OBSERVING;
    private String text = "";
    private long sinceMs;
    private long untilMs;
    private String awaitedPart = "";

    /** @param startedAtMs the run's start time, in epoch milliseconds */
    RunPhase(long startedAtMs) {
        sinceMs = startedAtMs;
    }

    /** @param what what the phase waits for */
    void enter(RunState next, String what) {
        state = next;
        text = what;
        sinceMs = RunRecord.now();
        untilMs = 0;
        awaitedPart = "";
    }

    /** @param latestMs the phase's deadline, in epoch milliseconds */
    void enterUntil(long latestMs, RunState next, String what) {
        enter(next, what);
        untilMs = latestMs;
    }

    /** @param part the title of the stage that requires a separate approval */
    void awaitApproval(String part, String what) {
        enter(RunState.AWAITING_APPROVAL, what);
        awaitedPart = part;
    }

    /** Updates what the current phase is waiting for. */
    void awaits(String what) {
        text = what;
    }

    RunState state() {
        return state;
    }

    boolean over() {
        return state.over();
    }

    String text() {
        return text;
    }

    /** Epoch milliseconds. */
    long sinceMs() {
        return sinceMs;
    }

    /** Returns the phase's deadline in epoch milliseconds, or 0 if it has none. */
    long untilMs() {
        return untilMs;
    }

    /** Returns the run's finish time in epoch milliseconds, or 0. */
    long endedAtMs() {
        return over() ? sinceMs : 0;
    }

    /** Returns the title of the stage that is waiting for approval, or "". */
    String awaitedPart() {
        return awaitedPart;
    }
}
