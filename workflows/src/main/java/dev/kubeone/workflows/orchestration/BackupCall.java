package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.workflows.contract.BackupActivities;
import io.temporal.activity.ActivityOptions;
import io.temporal.common.RetryOptions;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.time.Duration;

/** Runs one of the {@link BackupActivities}.  */
final class BackupCall {

    private static final int TIMEOUT_SECONDS = 3600;
    private static final Duration TRANSFER = Duration.ofHours(6);

    private BackupCall() {}

    /** Restarts the activity if its worker is lost. */
    static <R> R result(String what, int attempts, Func1<BackupActivities, Promise<R>> call) {
        var options = StepOptions.step(new StepPolicy(TIMEOUT_SECONDS, attempts, false, false), what);
        var activities = Workflow.newActivityStub(BackupActivities.class, options);
        return StepFailure.reported(what, WorkerLoss.survived(() -> call.apply(activities))::get);
    }

    /** A transfer cannot resume, and its heartbeats carry the file. Both sides have their own deadlines. */
    static <R> R transfer(String what, Func1<BackupActivities, Promise<R>> call) {
        var options = ActivityOptions.newBuilder()
                .setStartToCloseTimeout(TRANSFER)
                .setRetryOptions(RetryOptions.newBuilder().setMaximumAttempts(1).build())
                .setSummary(what)
                .build();
        return StepFailure.reported(what, call.apply(Workflow.newActivityStub(BackupActivities.class, options))::get);
    }
}
