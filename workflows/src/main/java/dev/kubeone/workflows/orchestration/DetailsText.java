package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.run.Decision;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import java.util.Collection;
import java.util.Comparator;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a run as Markdown for the Web UI: its state, what it is waiting for and the command to proceed, recent steps
 * and decisions, and the progress of each host.
 */
final class DetailsText {
    static final int MOST_TEXT = 600;
    private static final int MOST_STOPPED = 5;
    private static final int LATEST = 3;

    /** A trailing blank line, because the Web UI clips the text at about its last line. */
    static final String END = "\u00a0";

    private final RunRecord run;
    private final RunState state;

    private DetailsText(RunRecord run) {
        this.run = run;
        this.state = run.state();
    }

    static String of(RunRecord run) {
        var text = new DetailsText(run);
        return Stream.of(
                        text.headline(),
                        text.waits(),
                        text.stopped(),
                        text.quarantined(),
                        text.doneLast(),
                        text.decided(),
                        DetailsTable.of(run),
                        END)
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining("\n\n"));
    }

    private String headline() {
        var steps = run.steps().all();
        var stage = run.stage().isEmpty() || state.over() || betweenStages() ? "" : " · " + shown(run.stage());
        var done = steps.stream().filter(step -> step.state() == StepState.DONE).count();
        return "**" + words(state) + "**" + stage
                + (steps.isEmpty() ? "" : " · " + done + " of " + steps.size() + " steps done");
    }

    /** Returns whether the recorded stage has finished and the next one has not started. */
    private boolean betweenStages() {
        return state == RunState.AWAITING_APPROVAL || run.phase().untilMs() != 0;
    }

    private static String words(RunState state) {
        var words = state.name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return words.substring(0, 1).toUpperCase(Locale.ROOT) + words.substring(1);
    }

    private String waits() {
        var waiting = Waiting.of(run);
        if (waiting.text().isEmpty()) {
            var failure = run.status().failure();
            return failure == null ? "" : "**Reason:** " + shown(failure.sentence());
        }
        if (state == RunState.NEEDS_ATTENTION) {
            return "**Waiting for a decision** on failed steps" + since(waiting.sinceMs()) + ". " + answers();
        }
        var busy = !run.steps().inState(StepState.RUNNING).isEmpty();
        var until = waiting.untilMs() == 0 || busy ? "" : ", until " + Markdown.time(waiting.untilMs());
        return (state == RunState.RUNNING && busy ? "**In progress:** " : "**Waiting for** ") + shown(waiting.text())
                + since(waiting.sinceMs()) + until + ". " + answer(busy);
    }

    private static String since(long ms) {
        return ms == 0 ? "" : ", since " + Markdown.time(ms);
    }

    private String answer(boolean busy) {
        return switch (state) {
            case AWAITING_APPROVAL -> "To approve, run " + command("approve") + ".";
            case PAUSED -> "To resume, run " + command("resume") + ".";
            default -> busy ? "For details, see the *Pending Activities* tab." : "";
        };
    }

    private String answers() {
        var parked = run.steps().parked();
        var skip = parked.stream().anyMatch(step -> step.step().policy().skippable());
        var force = parked.stream().anyMatch(step -> step.step().mayBeForced());
        return "Retry: " + command("retry") + (skip ? "; skip the step: " + command("skip") : "")
                + (force ? "; force it: " + command("force") : "") + "; cancel the run: " + command("cancel")
                + ".";
    }

    private String command(String verb) {
        return "`kubeone-client " + verb + " " + run.request().manifest().name() + "`";
    }

    private String stopped() {
        var parked = run.steps().parked();
        var more = parked.size() > MOST_STOPPED ? "\n- and " + (parked.size() - MOST_STOPPED) + " more" : "";
        return list(parked.stream().limit(MOST_STOPPED).map(DetailsText::why)) + more;
    }

    private static String why(StepRecord step) {
        var failure = step.failure();
        var next = failure.next().isEmpty() ? "" : " → **Next:** " + shown(failure.next());
        return "**" + shown(step.text()) + "** (`--step " + step.step().id() + "`): " + shown(failure.why()) + next;
    }

    private String quarantined() {
        return list(run.steps().quarantined().entrySet().stream()
                .limit(MOST_STOPPED)
                .map(left -> "**Quarantined: " + shown(left.getKey()) + "**: "
                        + shown(left.getValue().sentence())));
    }

    private String doneLast() {
        var done = run.steps().all().stream()
                .filter(step -> step.state() == StepState.DONE)
                .sorted(Comparator.comparingLong(StepRecord::sinceMs).reversed())
                .limit(LATEST)
                .map(step -> Markdown.time(step.sinceMs()) + " " + shown(step.text()))
                .toList();
        return titled("Recently completed:", done);
    }

    private String decided() {
        var decisions = run.decisions().all();
        var latest = decisions.subList(Math.max(0, decisions.size() - LATEST), decisions.size()).stream()
                .map(DetailsText::sentence)
                .toList();
        return titled("Decisions:", latest);
    }

    private static String sentence(Decision decision) {
        return Markdown.time(decision.atMs()) + " " + shown(decision.what()) + " by " + shown(decision.who())
                + (decision.about().isEmpty() ? "" : " (" + shown(decision.about()) + ")");
    }

    private static String titled(String title, Collection<String> items) {
        return items.isEmpty() ? "" : "**" + title + "**\n\n" + list(items.stream());
    }

    private static String list(Stream<String> items) {
        return items.map(item -> "- " + item).collect(Collectors.joining("\n"));
    }

    private static String shown(String text) {
        return Markdown.text(text, MOST_TEXT);
    }
}
