package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.model.run.StepState;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.NoticeWorkflow;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.failure.ActivityFailure;
import io.temporal.workflow.Async;
import io.temporal.workflow.ChildWorkflowCancellationType;
import io.temporal.workflow.ChildWorkflowOptions;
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
            notify(notice(RunNotice.WAITING, Waiting.of(run).text(), "kubeone-client status " + cluster(), List.of()));
        }
        notified = moment;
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

    /** Identifies the current wait for an operator. Empty for plan approval, when the operator is already present. */
    private String momentOfWaiting() {
        return switch (run.state()) {
            case NEEDS_ATTENTION ->
                run.steps().parked().stream().map(step -> step.step().id()).collect(Collectors.joining(" "));
            case AWAITING_APPROVAL -> run.phase().awaitedPart();
            default -> "";
        };
    }

    private RunNotice notice(String event, String what, String next, List<String> done) {
        var state = run.state().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return new RunNotice(event, cluster(), run.kind(), Workflow.getInfo().getRunId(), state, what, next, done);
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
        var options = ChildWorkflowOptions.newBuilder()
                .setWorkflowId(
                        Names.noticeWorkflow(cluster(), Workflow.randomUUID().toString()))
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                .setCancellationType(ChildWorkflowCancellationType.ABANDON)
                .setStaticSummary(NoticeWorkflowImpl.summary(notice))
                .build();
        var workflow = Workflow.newChildWorkflowStub(NoticeWorkflow.class, options);
        Async.procedure(workflow::tell, notice);
        pending.add(Workflow.getWorkflowExecution(workflow));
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
