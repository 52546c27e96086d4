package dev.kubeone.client.follow;

import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.RunSource;
import dev.kubeone.client.run.Watch;
import dev.kubeone.client.run.WatchView;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.text.SummaryText;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows a run until it finishes and reports the result. If the run needs an operator, prints the available commands;
 * it then keeps following on a terminal, and returns otherwise.
 */
public final class RunFollower {
    private boolean suggestsNext = true;
    private final Screen screen;
    private final Server server;
    private final RunSource source;
    private final WatchView view;
    private final Watch watch;
    private String advised = "";
    private boolean blockersShown;

    public RunFollower(Screen screen, Server server, RunSource source) {
        this(screen, server, source, screen.view());
    }

    public RunFollower(Screen screen, Server server, RunSource source, WatchView view) {
        this.screen = screen;
        this.server = server;
        this.source = source;
        this.view = view;
        this.watch = new Watch(source, view, screen.console().clock(), () -> server.restartDeadWorker(view::end));
    }

    /** Polls until the condition is met or the run finishes. Later output appears below the progress display. */
    RunSnapshot until(Predicate<RunStatus> enough) {
        var snapshot = watch.until(enough);
        endBlock();
        return snapshot;
    }

    /** Like {@link #until}, but lets the caller print the plan before any progress is shown. */
    RunSnapshot before(Predicate<RunStatus> enough) {
        var snapshot = watch.before(enough);
        endBlock();
        return snapshot;
    }

    /**
     * Like {@link #until}, but the next update replaces the progress display unless {@link #endBlock} is called first.
     */
    RunSnapshot untilInSameBlock(Predicate<RunStatus> enough) {
        return watch.until(enough);
    }

    /** Keeps the current progress display on the screen. */
    void endBlock() {
        view.end();
    }

    /**
     * Follows the run until it finishes or, without a terminal, until it needs an operator.
     *
     * @param known matches the waiting states that the caller handles
     */
    public RunSnapshot toTheEnd(Predicate<RunStatus> known) {
        while (true) {
            var snapshot = until(next -> waits(next) && !known.test(next));
            var status = snapshot.answer();
            if (status == null || status.state().over() || !screen.live() || !waits(status)) {
                return snapshot;
            }
            advised = moment(status);
            screen.say(NextActions.lines(status, screen.ink()));
        }
    }

    /** Records that the plan was printed, so that the summary does not repeat its blockers. */
    void planShown(Plan plan) {
        blockersShown = !plan.blockers().isEmpty();
    }

    /** Reports the last snapshot and returns the exit code. */
    public int report(RunReference run, String cluster, RunSnapshot snapshot) {
        var link = server.link(run.workflowId(), run.runId()).orElse("");
        screen.answer(RunDocument.of(cluster, snapshot, link), lines(snapshot, link));
        if (snapshot.status().isEmpty()) {
            screen.console().err().println("error: " + cluster + ": " + snapshot.silence());
        }
        return ExitCodes.of(snapshot);
    }

    private List<String> lines(RunSnapshot snapshot, String link) {
        return snapshot.status()
                .map(status -> status.state().over()
                        ? summary(withoutShownBlocker(status), link)
                        : NextActions.lines(status, screen.ink()))
                .orElse(List.of());
    }

    private List<String> summary(RunStatus status, String link) {
        var lines = screen.timings()
                ? SummaryText.withTimings(status, stages(status), link, screen.ink())
                : SummaryText.lines(status, link, screen.ink());
        return lines.stream()
                .filter(line -> suggestsNext || !SummaryText.next(status).contains(line))
                .toList();
    }

    /** Sets whether the summary suggests fetching the kubeconfig. */
    RunFollower suggestingNext(boolean whether) {
        suggestsNext = whether;
        return this;
    }

    /** Timings are grouped by stage; a run without steps has none. */
    private List<Stage> stages(RunStatus status) {
        return status.steps().isEmpty()
                ? List.of()
                : source.plan().map(Plan::stages).orElse(List.of());
    }

    private RunStatus withoutShownBlocker(RunStatus status) {
        return blockersShown && status.state() == RunState.REFUSED
                ? status.toBuilder().failure(null).build()
                : status;
    }

    private boolean waits(RunStatus status) {
        return status.state().waitsForPerson() && !moment(status).equals(advised);
    }

    // Identifies a waiting state so that it is reported once. A different parked step is a new state.
    private static String moment(RunStatus status) {
        return status.state() + " " + status.planHash() + " " + status.awaitedPart() + " "
                + status.steps().stream()
                        .filter(step -> step.state() == StepState.PARKED)
                        .map(StepStatus::id)
                        .collect(Collectors.joining(" "));
    }
}
