package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.workflows.contract.EtcdActivities;
import dev.kubeone.workflows.contract.RunExclusionActivities;
import io.temporal.workflow.Async;
import io.temporal.workflow.Functions.Func1;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;

/** Runs one of the {@link EtcdActivities}, and restarts it if its worker is lost. */
final class EtcdCall {
    /** Long enough to compact and defragment a large database. Each request to etcd has its own timeout. */
    private static final StepPolicy POLICY = new StepPolicy(1800, 2, false, false);

    private EtcdCall() {}

    /**
     * Returns the activity's result.
     *
     * @param what the action, as a verb phrase
     */
    static <R> R result(String what, Func1<EtcdActivities, Promise<R>> call) {
        return result(EtcdActivities.class, what, call);
    }

    /** See {@link RunExclusionActivities#requireNoActiveRun}. */
    static void requireNoActiveRun(String cluster) {
        result(
                RunExclusionActivities.class,
                "check for an active run",
                lock -> Async.procedure(lock::requireNoActiveRun, cluster));
    }

    private static <A, R> R result(Class<A> type, String what, Func1<A, Promise<R>> call) {
        var activities = Workflow.newActivityStub(type, StepOptions.step(POLICY, "cluster: " + what));
        return StepFailure.reported(
                what, () -> WorkerLoss.survived(() -> call.apply(activities)).get());
    }
}
