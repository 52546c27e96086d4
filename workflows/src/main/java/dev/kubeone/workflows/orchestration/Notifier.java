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
 * Notifies of a run that needs a person, once for each moment, and of one that failed or that fixed drift. Only where the
 * worker has somebody to notify; a notice that nobody takes stops no run.
 */
final class Notifier {
    private final RunRecord run;
    private final List<Promise<?>> onTheirWay = new ArrayList<>();
    private String notified;

    /** @param notified what somebody was notified of last, or "" */
    Notifier(RunRecord run, String notified) {
        this.run = run;
        this.notified = notified;
    }

    /** To be called whenever something of the run has changed. */
    void changed() {
        var moment = momentOfWaiting();
        if (run.notifies() && !moment.isEmpty() && !moment.equals(notified)) {
            notify(notice(RunNotice.WAITING, Waiting.of(run).text(), "kubeone-client status " + cluster(), List.of()));
        }
        notified = moment;
    }

    /** What somebody was notified of last, or "". */
    String notified() {
        return notified;
    }

    /** Returns when every notice goes its way without this run, in milliseconds. */
    void awaitSent() {
        onTheirWay.forEach(Notifier::arrived);
        onTheirWay.clear();
    }

    /** To be called once, when the run is over. */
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
                // Well, by a person's wish, or notified as drift already.
            }
        }
    }

    /** Empty unless it needs a person who is not sitting in front of its plan anyway. */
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

    /** A workflow of its own, so that a webhook that does not answer holds no cluster. */
    private void notify(RunNotice notice) {
        if (Workflow.getVersion("notices-go-by-themselves", Workflow.DEFAULT_VERSION, 1) == Workflow.DEFAULT_VERSION) {
            onTheirWay.add(NoticeWorkflowImpl.begin(notice));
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
        onTheirWay.add(Workflow.getWorkflowExecution(workflow));
    }

    private static void arrived(Promise<?> notice) {
        try {
            notice.get();
        } catch (ActivityFailure nobody) {
            // The failed activity stands in the history; the run's own outcome is what counts.
            Workflow.getLogger(Notifier.class).warn("Could not deliver the notification: {}", nobody.getMessage());
        }
    }
}
