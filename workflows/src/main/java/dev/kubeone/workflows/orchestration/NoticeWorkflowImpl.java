package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.NoticeWorkflow;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.api.enums.v1.ParentClosePolicy;
import io.temporal.workflow.Async;
import io.temporal.workflow.ChildWorkflowCancellationType;
import io.temporal.workflow.ChildWorkflowOptions;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;

/** Implements {@link NoticeWorkflow}. */
public final class NoticeWorkflowImpl implements NoticeWorkflow {
    @Override
    public void tell(RunNotice notice) {
        begin(notice).get();
    }

    static Promise<Void> begin(RunNotice notice) {
        var activities = Workflow.newActivityStub(ObservationActivities.class, StepOptions.notice(summary(notice)));
        return WorkerLoss.survived(() -> Async.procedure(activities::tell, notice));
    }

    /** Returns a promise that completes when the child workflow has started, after which its parent can close. */
    static Promise<?> startChild(String sender, RunNotice notice) {
        var options = ChildWorkflowOptions.newBuilder()
                .setWorkflowId(
                        Names.noticeWorkflow(sender, Workflow.randomUUID().toString()))
                .setWorkflowTaskTimeout(Names.WORKFLOW_TASK_TIMEOUT)
                .setParentClosePolicy(ParentClosePolicy.PARENT_CLOSE_POLICY_ABANDON)
                .setCancellationType(ChildWorkflowCancellationType.ABANDON)
                .setStaticSummary(summary(notice))
                .build();
        var workflow = Workflow.newChildWorkflowStub(NoticeWorkflow.class, options);
        Async.procedure(workflow::tell, notice);
        return Workflow.getWorkflowExecution(workflow);
    }

    private static String summary(RunNotice notice) {
        return (notice.fleet().isEmpty() ? "cluster" : "fleet") + ": notify \"" + notice.event() + "\"";
    }
}
