package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.RunNotice;
import dev.kubeone.workflows.contract.NoticeWorkflow;
import dev.kubeone.workflows.contract.ObservationActivities;
import io.temporal.workflow.Async;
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

    static String summary(RunNotice notice) {
        return "cluster: notify \"" + notice.event() + "\"";
    }
}
