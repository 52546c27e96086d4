package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.run.StepState;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Sends a notification when a run starts waiting for an operator, fails or repairs drift. Does nothing if the worker
 * has no receiver configured. A failed notification does not stop the run.
 */
final class Notifier {
    private final RunRecord run;
    private final List<Promise<?>> pending = new ArrayList<>();
    private String notified;

    /** @param notified the wait that was last reported, or "" */
    Notifier(RunRecord run, String notified) {
        this.run = run;
        this.notified = notified;
    }

    /** Call whenever the run's state changes. */
    void changed() {
        var moment = momentOfWaiting();
        if (run.notifies() && !moment.isEmpty() && !moment.equals(notified)) {
            notify(notice(RunNotice.WAITING, whatIsAwaited(), "kubeone-client status " + cluster(), List.of()));
        }
        notified = moment;
    }

    private String whatIsAwaited() {
        var change = run.walking() ? List.<String>of() : run.planChange();
        return Waiting.of(run).text() + (change.isEmpty() ? "" : " (" + change.get(0) + ")");
    }

    /** Returns the wait that was last reported, or "". */
    String notified() {
        return notified;
    }

    /** Waits until all notifications can proceed independently of this run, which takes milliseconds. */
    void awaitSent() {
        pending.forEach(Notifier::arrived);
        pending.clear();
    }

    /** Call once, after the run has finished. */
    void end() {
        if (run.notifies() && !run.request().planOnly()) {
            ending();
            awaitSent();
        }
    }

    private void ending() {
        var failure = run.status().failure();
        var why = failure == null ? "" : failure.sentence();
        var next = failure == null ? "" : failure.next();
        var done = run.steps().inState(StepState.DONE).stream()
                .map(StepRecord::text)
                .toList();
        switch (run.state()) {
            case FAILED, DONE_IN_PART, REFUSED -> notify(notice(RunNotice.ENDED, why, next, List.of()));
            case DONE, DRIFT_FOUND -> {
                if (!done.isEmpty() && run.plan().kind().repairsDrift()) {
                    notify(notice(RunNotice.FIXED, "fixed: " + String.join(", ", done), next, done));
                }
            }
            default -> {
                // The run succeeded, was cancelled by an operator, or has already been reported as drift.
            }
        }
    }

    /** Identifies the current wait for an operator. Empty for a plan approval that the requester expects, and is present for. */
    private String momentOfWaiting() {
        return switch (run.state()) {
            case NEEDS_ATTENTION ->
                run.steps().parked().stream().map(step -> step.step().id()).collect(Collectors.joining(" "));
            case AWAITING_APPROVAL ->
                run.phase().awaitedPart().isEmpty()
                        ? unexpectedApproval()
                        : run.phase().awaitedPart();
            default -> "";
        };
    }

    private String unexpectedApproval() {
        return run.request().autoApprove()
                        // Histories of older versions are silent about it.
                        && Workflow.getVersion("unexpected-approvals-notify", Workflow.DEFAULT_VERSION, 1) == 1
                ? run.plan().hash()
                : "";
    }

    private RunNotice notice(String event, String what, String next, List<String> done) {
        var state = run.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new RunNotice(event, cluster(), run.kind(), Workflow.getInfo().getRunId(), state, what, next, done, "");
    }

    private String cluster() {
        return run.request().manifest().name();
    }

    /** Uses a separate workflow, so that an unresponsive webhook does not keep the cluster locked. */
    private void notify(RunNotice notice) {
        if (Workflow.getVersion("notices-go-by-themselves", Workflow.DEFAULT_VERSION, 1) == Workflow.DEFAULT_VERSION) {
            pending.add(NoticeWorkflowImpl.begin(notice));
            return;
        }
        pending.add(NoticeWorkflowImpl.startChild(cluster(), notice));
    }

    private static void arrived(Promise<?> notice) {
        try {
            notice.get();
        } catch (ActivityFailure undelivered) {
            // The failed activity is recorded in the history and does not affect the run's outcome.
            Workflow.getLogger(Notifier.class).warn("Could not deliver the notification: {}", undelivered.getMessage());
        }
    }
}
