package dev.kubeone.client.text;

import dev.kubeone.client.run.Words;
import dev.kubeone.client.terminal.Colors;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.model.rehearsal.Rehearsal.Question;
import dev.kubeone.model.rehearsal.Rehearsal.Wait;
import dev.kubeone.model.rehearsal.Rehearsal.WaitKind;
import dev.kubeone.model.rehearsal.RehearsedStage;
import dev.kubeone.model.rehearsal.RehearsedStep;
import dev.kubeone.model.run.StepState;
import java.util.ArrayList;
import java.util.List;

/**
 * Formats a rehearsal: the order of steps, waits, operator decisions and the duration. Times are relative to its start.
 */
public final class RehearsalText {
    private final Rehearsal rehearsal;
    private final boolean usual;
    private final Colors ink;

    private RehearsalText(Rehearsal rehearsal, boolean usual, Colors ink) {
        this.rehearsal = rehearsal;
        this.usual = usual;
        this.ink = ink;
    }

    /** @param usual whether durations come from the cluster's earlier runs, where available */
    public static List<String> lines(Rehearsal rehearsal, boolean usual, Colors ink) {
        return new RehearsalText(rehearsal, usual, ink).lines();
    }

    private List<String> lines() {
        var lines = new ArrayList<String>();
        lines.add(ink.strong(
                "Rehearsal for " + rehearsal.cluster() + ": " + rehearsal.kind().verb() + versions()));
        lines.add("Simulated start time: " + UtcTime.text(rehearsal.startsAtMs())
                + ". Initial state of the simulated hosts: " + rehearsal.basis() + ".");
        lines.addAll(order());
        lines.addAll(waits());
        lines.addAll(questions());
        lines.addAll(warnings());
        lines.addAll(blockers());
        lines.add("");
        lines.add(end());
        return List.copyOf(lines);
    }

    private String versions() {
        return rehearsal.from().isEmpty() || rehearsal.from().equals(rehearsal.to())
                ? " Kubernetes " + rehearsal.to()
                : " Kubernetes " + rehearsal.from() + " → " + rehearsal.to();
    }

    private List<String> order() {
        var lines = new ArrayList<String>();
        rehearsal.stages().forEach(stage -> lines.addAll(stage(stage)));
        return lines.isEmpty() ? lines : headed("Timeline", lines);
    }

    private List<String> stage(RehearsedStage stage) {
        var lines = new ArrayList<String>();
        lines.add("  " + ink.strong(at(stage.startedAtMs()) + "  " + stage.title())
                + (stage.startedAtMs() == 0 ? "" : ink.faint("  " + took(stage.startedAtMs(), stage.endedAtMs()))));
        stage.steps().forEach(step -> lines.add("      " + step(step)));
        return lines;
    }

    private String step(RehearsedStep step) {
        var what = at(step.startedAtMs()) + "  " + step.host() + ": " + step.title();
        return step.state() == StepState.DONE
                ? what + ink.faint("  " + took(step.startedAtMs(), step.endedAtMs()))
                : what + "  " + ink.attention(Words.of(step.state()) + tail(step.message()));
    }

    private static String tail(String message) {
        return message.isEmpty() ? "" : ": " + message;
    }

    private List<String> waits() {
        return headed("Waits", rehearsal.waits().stream().map(this::wait).toList());
    }

    private String wait(Wait wait) {
        var until = wait.kind() == WaitKind.WINDOW ? ", until " + UtcTime.text(wait.untilMs()) : "";
        return "  " + at(wait.fromMs()) + "  for " + took(wait.fromMs(), wait.untilMs()) + until + ": " + wait.what();
    }

    private List<String> questions() {
        var lines = new ArrayList<String>();
        rehearsal.questions().forEach(question -> lines.addAll(question(question)));
        return headed("Operator decisions", lines);
    }

    private List<String> question(Question question) {
        return List.of(
                "  " + at(question.atMs()) + "  " + question.asks(),
                "      → " + question.answer() + ink.faint("  (assumed: " + question.assumed() + ")"));
    }

    private List<String> warnings() {
        var hosts = rehearsal.stages().stream()
                .flatMap(stage -> stage.steps().stream())
                .map(RehearsedStep::host)
                .distinct()
                .toList();
        return headed(
                "Warnings",
                WarningText.merged(rehearsal.warnings(), hosts, false).stream()
                        .map(warning -> "  - " + warning)
                        .toList());
    }

    private List<String> blockers() {
        return headed("The run would be refused", BlockerText.lines(rehearsal.blockers(), false));
    }

    private List<String> headed(String title, List<String> lines) {
        if (lines.isEmpty()) {
            return List.of();
        }
        var all = new ArrayList<>(List.of("", ink.strong(title)));
        all.addAll(lines);
        return all;
    }

    private String end() {
        return switch (rehearsal.end()) {
            case NOTHING_TO_DO -> "Nothing to do: " + rehearsal.cluster() + " matches the manifest.";
            case REFUSED -> "No changes would be made.";
            case DONE -> duration() + ".";
            case NEEDS_ATTENTION ->
                ink.bad("The run would stop for a decision after " + length(rehearsal.durationMs()) + why());
            default ->
                ink.bad("The run would finish as " + Words.of(rehearsal.end()) + " after "
                        + length(rehearsal.durationMs()) + why());
        };
    }

    private String why() {
        return rehearsal.failure() == null ? "." : ": " + FailureText.of(rehearsal.failure());
    }

    private String duration() {
        var by = usual ? "based on this cluster's earlier runs" : "based on simulated step durations";
        var windows = rehearsal.windowMs() == 0
                ? ""
                : ", plus " + length(rehearsal.windowMs()) + " waiting for a maintenance window";
        return "The run would take about " + length(rehearsal.workMs()) + " (" + by + ")" + windows
                + ", excluding time spent waiting for an operator";
    }

    /** Formats an offset from the start. A missing time is shown as dashes of the same width. */
    private String at(long moment) {
        var clock = Durations.clock(Math.max(moment, rehearsal.startsAtMs()) - rehearsal.startsAtMs());
        return moment == 0 ? "-".repeat(clock.length() + 1) : "+" + clock;
    }

    private static String took(long from, long until) {
        return length(until - from);
    }

    private static String length(long millis) {
        return Durations.whole(millis);
    }
}
