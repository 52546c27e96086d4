package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.run.StepState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Describes what a run is waiting for.
 *
 * @param text the description, or "" if the run is not waiting
 * @param sinceMs the start of the wait in epoch milliseconds, or 0
 * @param untilMs the deadline in epoch milliseconds, or 0 if there is none
 */
record Waiting(String text, long sinceMs, long untilMs) {
    private static final Waiting NOTHING = new Waiting("", 0, 0);
    private static final int NAMED = 5;

    static Waiting of(RunRecord run) {
        return switch (run.state()) {
            case AWAITING_APPROVAL ->
                new Waiting(run.phase().text(), run.phase().sinceMs(), 0);
            case PAUSED ->
                new Waiting(
                        "resume" + lastDecision(run, "pause") + ending(run),
                        run.decisions().pausedSinceMs(),
                        0);
            case CANCELLING ->
                new Waiting(
                        "running steps to finish" + ending(run), run.decisions().cancelSinceMs(), latestEnd(run));
            case NEEDS_ATTENTION -> decision(run);
            case RUNNING -> running(run);
            case OBSERVING, PLANNING ->
                new Waiting(run.phase().text(), run.phase().sinceMs(), 0);
            default -> NOTHING;
        };
    }

    private static Waiting running(RunRecord run) {
        var running = run.steps().inState(StepState.RUNNING);
        if (running.isEmpty()) {
            return new Waiting(
                    run.phase().text(), run.phase().sinceMs(), run.phase().untilMs());
        }
        var since = running.stream().mapToLong(StepRecord::sinceMs).min().getAsLong();
        return new Waiting(named(running), since, latestEnd(run));
    }

    private static Waiting decision(RunRecord run) {
        var parked = run.steps().parked();
        var first = parked.get(0);
        var more = parked.size() > 1 ? " (and " + named(parked.subList(1, parked.size())) + ")" : "";
        var choices = choices(parked);
        var why = first.failure().why();
        var next =
                first.failure().next().isEmpty() ? "" : " → " + first.failure().next();
        return new Waiting(
                "a decision (" + choices + ") on " + first.text() + more + ": " + why + next + ending(run),
                first.sinceMs(),
                0);
    }

    private static String choices(List<StepRecord> parked) {
        var skip = parked.stream().anyMatch(step -> step.step().policy().skippable());
        var force = parked.stream().anyMatch(step -> step.step().mayBeForced());
        return "retry" + (skip ? ", skip" : "") + (force ? ", force" : "") + " or cancel";
    }

    private static String lastDecision(RunRecord run, String what) {
        return run.decisions()
                .last(what)
                .map(decision -> " (paused by " + decision.who()
                        + (decision.about().isEmpty() ? "" : ": " + decision.about()) + ")")
                .orElse("");
    }

    /** Returns a message suffix that lists the steps that are still running. */
    static String ending(RunRecord run) {
        var running = run.steps().inState(StepState.RUNNING);
        return running.isEmpty() ? "" : "; still running: " + named(running);
    }

    /** Returns the latest time at which the running steps can exhaust their attempts. */
    private static long latestEnd(RunRecord run) {
        return run.steps().inState(StepState.RUNNING).stream()
                .mapToLong(step -> step.sinceMs()
                        + StepOptions.longest(step.step().policy()).toMillis())
                .max()
                .orElse(0);
    }

    private static String named(List<StepRecord> steps) {
        var names = steps.stream().limit(NAMED).map(StepRecord::text).collect(Collectors.joining(", "));
        return steps.size() > NAMED ? names + " and " + (steps.size() - NAMED) + " more" : names;
    }
}
