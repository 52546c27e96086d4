package dev.kubeone.client.text;

import dev.kubeone.client.run.Retry;
import dev.kubeone.client.run.RunDescription;
import dev.kubeone.client.run.Words;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.run.Decision;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Formats the steps and operator decisions of a run in chronological order. */
public final class HistoryText {
    private record Event(long atMs, String text) {}

    private HistoryText() {}

    /** @param tries the retries of steps */
    public static List<String> lines(RunStatus status, List<Retry> tries) {
        var events = new ArrayList<Event>();
        events.add(new Event(
                status.startedAtMs(), StatusText.headline(status) + ", requested by " + status.requestedBy()));
        status.steps().stream().filter(step -> !neverBegun(step)).forEach(step -> events.addAll(step(step)));
        tries.forEach(again -> events.add(new Event(again.atMs(), text(again))));
        status.decisions().forEach(decision -> events.add(decision(decision)));
        if (status.endedAtMs() > 0) {
            var rest = status.steps().stream().filter(HistoryText::neverBegun).count();
            events.add(new Event(
                    status.endedAtMs(),
                    Words.of(status.state())
                            + failure(status)
                            + (rest == 0 ? "" : "; " + Count.of(rest, "step") + " not started")));
        }
        return events.stream()
                .sorted(Comparator.comparingLong(Event::atMs))
                .map(event -> UtcTime.text(event.atMs()) + "  " + event.text())
                .toList();
    }

    private static boolean neverBegun(StepStatus step) {
        return step.state() == StepState.CANCELLED && step.startedAtMs() == 0;
    }

    private static List<Event> step(StepStatus step) {
        var events = new ArrayList<Event>();
        var what = step.host() + ": " + step.title();
        if (step.startedAtMs() > 0) {
            events.add(new Event(step.startedAtMs(), what + " started"));
        }
        if (step.endedAtMs() > 0) {
            var message = step.message().isEmpty() ? "" : " (" + step.message() + ")";
            var took = step.startedAtMs() > 0 ? " after " + Durations.text(step.endedAtMs() - step.startedAtMs()) : "";
            events.add(new Event(step.endedAtMs(), what + " " + Words.of(step.state()) + took + message));
        } else if (step.state() == StepState.PARKED) {
            events.add(new Event(step.startedAtMs(), what + " is waiting for a decision: " + step.message()));
        }
        return events;
    }

    private static String text(Retry again) {
        var why = again.before().isEmpty() ? "" : ", previous failure: " + again.before();
        return again.what() + ": attempt " + again.attempt() + why;
    }

    private static Event decision(Decision decision) {
        var about = decision.about().isEmpty() ? "" : " " + decision.about();
        return new Event(decision.atMs(), decision.who() + " decided: " + decision.what() + about);
    }

    private static String failure(RunStatus status) {
        return status.failure() == null ? "" : ": " + FailureText.of(status.failure(), status.state());
    }

    /** @param first the heading of the first column, "RUN" or "CLUSTER" */
    public static List<String> table(List<RunDescription> runs, String first, long nowMs) {
        var table = new Table(first, "STATE", "STARTED", "DURATION", "USER", "SUMMARY");
        for (var run : runs) {
            var end = run.closedAtMs() == 0 ? nowMs : run.closedAtMs();
            table.row(
                    first.equals("RUN") ? run.runId() : run.cluster(),
                    run.stateText(),
                    UtcTime.text(run.startedAtMs()),
                    Durations.text(end - run.startedAtMs()),
                    run.requestedBy(),
                    run.summary());
        }
        return table.lines();
    }
}
