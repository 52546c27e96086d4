package dev.kubeone.client.text;

import dev.kubeone.client.run.Words;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.plan.Count;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Formats the current status of a run. */
public final class StatusText {
    /** For waits longer than this, the end time is also shown. */
    private static final long LONG_MS = 3_600_000;

    private static final long FAR_MS = 600_000;

    /** With this many hosts or more, only active hosts are listed. */
    private static final int MANY_HOSTS = 30;

    private StatusText() {}

    /**
     * @param nowMs the current time in epoch milliseconds
     * @param all whether to list every host, regardless of their number
     */
    public static List<String> lines(RunStatus status, long nowMs, Colors ink, boolean all) {
        var lines = new ArrayList<String>();
        lines.add(ink.strong(headline(status)) + ", " + state(status, ink) + progress(status) + ", "
                + Durations.text(end(status, nowMs) - status.startedAtMs()));
        lines.add("  started " + UtcTime.text(status.startedAtMs()) + " by " + status.requestedBy() + ", run "
                + status.runId());
        if (status.simulated()) {
            lines.add("  the hosts are simulated; no real machine is changed");
        }
        waiting(status, nowMs).ifPresent(text -> lines.add("  waiting for " + text));
        lines.addAll(hosts(status, nowMs, all));
        lines.addAll(NextActions.lines(status, ink));
        return List.copyOf(lines);
    }

    /** "prod: install 1.34.4". */
    public static String headline(RunStatus status) {
        return status.cluster() + ": "
                + (status.action().isEmpty()
                        ? status.kind().verb() + " " + status.kubernetesVersion()
                        : status.action());
    }

    /** Describes what the run is waiting for, the time elapsed and the deadline. */
    public static Optional<String> waiting(RunStatus status, long nowMs) {
        if (status.waitingFor().isEmpty()) {
            return Optional.empty();
        }
        var since = status.waitingSinceMs() == 0 ? "" : " (" + Durations.text(nowMs - status.waitingSinceMs()) + ")";
        var left = status.waitingUntilMs() - nowMs;
        var until = status.waitingUntilMs() == 0 || isFar(status, left)
                ? ""
                : ", at most " + Durations.text(left) + " more"
                        + (left < LONG_MS ? "" : ", until " + UtcTime.text(status.waitingUntilMs()));
        return Optional.of(status.waitingFor() + since + until);
    }

    /** The overall deadline of a running step is not useful until it is close. */
    private static boolean isFar(RunStatus status, long leftMs) {
        return leftMs > FAR_MS
                && status.steps().stream()
                        .filter(step -> step.state() == StepState.RUNNING)
                        .anyMatch(step -> status.waitingFor().contains(step.title()));
    }

    static String state(RunStatus status, Colors ink) {
        var word = Words.of(status.state());
        return switch (status.state()) {
            case DONE, NOTHING_TO_DO -> ink.good(word);
            case FAILED, REFUSED, DONE_IN_PART -> ink.bad(word);
            case DRIFT_FOUND, NEEDS_ATTENTION, AWAITING_APPROVAL, PAUSED -> ink.attention(word);
            default -> word;
        };
    }

    private static String progress(RunStatus status) {
        return status.steps().isEmpty()
                ? ""
                : " " + status.percent() + "% (" + status.doneSteps() + " of "
                        + Count.of(status.steps().size(), "step") + ")";
    }

    private static long end(RunStatus status, long nowMs) {
        return status.state().over() && status.endedAtMs() > 0 ? status.endedAtMs() : nowMs;
    }

    private static List<String> hosts(RunStatus status, long nowMs, boolean all) {
        var planAwaits = status.state() == RunState.AWAITING_APPROVAL
                && status.awaitedPart().isEmpty();
        if (status.steps().isEmpty() || planAwaits) {
            return List.of();
        }
        var table = new Table("HOST", "STEPS", "CURRENT STEP", "STATE", "ELAPSED");
        var rows = HostRow.of(status);
        var shown = all || rows.size() < MANY_HOSTS
                ? rows
                : rows.stream().filter(StatusText::busy).limit(MANY_HOSTS).toList();
        for (var row : shown) {
            var step = row.current();
            table.row(
                    row.host(),
                    row.done() + "/" + row.total(),
                    step.title(),
                    step.state() == StepState.PENDING && !step.message().isEmpty()
                            ? step.message()
                            : Words.of(step.state()),
                    step.state() == StepState.RUNNING || step.state() == StepState.PARKED
                            ? Durations.text(nowMs - step.startedAtMs())
                            : "");
        }
        var lines = new ArrayList<String>();
        if (!shown.isEmpty()) {
            table.lines().forEach(line -> lines.add("  " + line));
        }
        if (shown.size() < rows.size()) {
            lines.add("  " + others(rows, shown));
        }
        return List.copyOf(lines);
    }

    private static boolean busy(HostRow row) {
        var state = row.current().state();
        return state == StepState.RUNNING || state == StepState.PARKED;
    }

    /** Summarizes the hosts that are not listed. */
    private static String others(List<HostRow> rows, List<HostRow> shown) {
        var others = rows.stream().filter(row -> !shown.contains(row)).toList();
        var done = others.stream().filter(row -> row.done() == row.total()).count();
        return (shown.isEmpty() ? "" : "and ") + Count.of(others.size(), "host") + ": " + done + " done, "
                + (others.size() - done) + " remaining (use --all to list them)";
    }
}
