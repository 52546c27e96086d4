package dev.kubeone.workflows.tasks;

import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.workflows.contract.FailureCodec;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.api.common.v1.WorkflowExecution;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;

/** Refuses every activity of a run in which another process has scheduled work or reported a result. */
public final class TaskCheck extends WorkerInterceptorBase {

    private final SignedTasks tasks;

    public TaskCheck(SignedTasks tasks) {
        this.tasks = tasks;
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new ActivityInboundCallsInterceptorBase(next) {
            private WorkflowExecution run = WorkflowExecution.getDefaultInstance();

            @Override
            public void init(ActivityExecutionContext context) {
                run = WorkflowExecution.newBuilder()
                        .setWorkflowId(context.getInfo().getWorkflowId())
                        .setRunId(context.getInfo().getWorkflowRunId())
                        .build();
                super.init(context);
            }

            @Override
            public ActivityOutput execute(ActivityInput input) {
                try {
                    tasks.require(run);
                } catch (OperatorException refused) {
                    throw FailureCodec.encodeFinal(refused.failure());
                }
                return super.execute(input);
            }
        };
    }
}
