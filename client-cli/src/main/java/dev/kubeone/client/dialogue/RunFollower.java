package dev.kubeone.client.dialogue;

import dev.kubeone.client.run.RunReference;
import dev.kubeone.client.run.RunSnapshot;
import dev.kubeone.client.run.RunSource;
import dev.kubeone.client.server.Server;
import dev.kubeone.client.text.NextActions;
import dev.kubeone.client.text.SummaryText;
import dev.kubeone.client.watch.Watch;
import dev.kubeone.client.watch.WatchView;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Follows a run to its end and reports it. Where the run waits for a person, it says so with the commands to answer; on
 * a terminal it stays, in a pipe it leaves.
 */
final class RunFollower {
    private final Screen screen;
    private final Server server;
    private final RunSource source;
    private final WatchView view;
    private final Watch watch;
    private String advised = "";

    RunFollower(Screen screen, Server server, RunSource source) {
        this(screen, server, source, screen.view());
    }

    RunFollower(Screen screen, Server server, RunSource source, WatchView view) {
        this.screen = screen;
        this.server = server;
        this.source = source;
        this.view = view;
        this.watch = new Watch(source, view, screen.around().clock());
    }

    /** Looks until the condition holds or the run is over; what is said next stands below what was shown. */
    RunSnapshot until(Predicate<RunStatus> enough) {
        var look = watch.until(enough);
        endBlock();
        return look;
    }

    /** Looks until there is something to show before what runs: the plan. */
    RunSnapshot before(Predicate<RunStatus> enough) {
        var look = watch.before(enough);
        endBlock();
        return look;
    }

    /** The same as {@link #until} where nothing may be to say: what is shown next changes in place, unless {@link #endBlock} comes first. */
    RunSnapshot passing(Predicate<RunStatus> enough) {
        return watch.until(enough);
    }

    /** Lets what was shown stand. */
    void endBlock() {
        view.end();
    }

    /**
     * Follows to the end, or in a pipe to where the run waits for a person.
     *
     * @param known moments of waiting that the caller deals with itself
     */
    RunSnapshot toTheEnd(Predicate<RunStatus> known) {
        while (true) {
            var look = until(next -> waits(next) && !known.test(next));
            var status = look.answer();
            if (status == null || status.state().over() || !screen.live() || !waits(status)) {
                return look;
            }
            advised = moment(status);
            screen.say(NextActions.lines(status, screen.ink()));
        }
    }

    /** Reports the last look and gives the exit code. */
    int report(RunReference run, String cluster, RunSnapshot look) {
        var link = server.link(run.workflowId(), run.runId()).orElse("");
        screen.answer(RunDocument.of(cluster, look, link), lines(look, link));
        if (look.status().isEmpty()) {
            screen.around().err().println("error: " + cluster + ": " + look.silence());
        }
        return ExitCodes.of(look);
    }

    private List<String> lines(RunSnapshot look, String link) {
        return look.status()
                .map(status -> status.state().over()
                        ? summary(status, link)
                        : NextActions.lines(status, screen.ink()))
                .orElse(List.of());
    }

    private List<String> summary(RunStatus status, String link) {
        return screen.timings()
                ? SummaryText.withTimings(status, stages(status), link, screen.ink())
                : SummaryText.lines(status, link, screen.ink());
    }

    /** Timings are grouped by stage; a run without steps has none. */
    private List<Stage> stages(RunStatus status) {
        return status.steps().isEmpty()
                ? List.of()
                : source.plan().map(Plan::stages).orElse(List.of());
    }

    private boolean waits(RunStatus status) {
        return status.state().waitsForPerson() && !moment(status).equals(advised);
    }

    // The same state of waiting is told once; another parked step is another moment.
    private static String moment(RunStatus status) {
        return status.state() + " " + status.planHash() + " " + status.awaitedPart() + " "
                + status.steps().stream()
                        .filter(step -> step.state() == StepState.PARKED)
                        .map(StepStatus::id)
                        .collect(Collectors.joining(" "));
    }
}
