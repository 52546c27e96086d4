package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Part;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Stage;
import dev.kubeone.model.run.HookSteps;

/**
 * Decides whether a run can continue without a failed worker. A failed worker does not stop the others while the budget
 * lasts. The first batch is a canary: its failure would probably recur on the others, so it requires an operator.
 * Outside of batches, only unreachable workers are quarantined, because any other failure there affects all hosts.
 */
record FailureBudget(RunRecord run) {
    boolean covers(Stage stage, PlannedStep step, Failure why) {
        // A hook can check the whole cluster, such as its storage, so the next node must not be drained.
        if (HookSteps.isHook(step.name()) && why.kind() != FailureKind.HOST_UNREACHABLE) {
            return false;
        }
        var batchPolicy = run.plan().rollout();
        var batch = stage.part().kind() == Part.Kind.BATCH;
        var fits = batch ? stage.part().number() > 1 : why.kind() == FailureKind.HOST_UNREACHABLE;
        return fits && batchPolicy.has(step.host()) && run.steps().quarantined().size() < batchPolicy.failureBudget();
    }
}
