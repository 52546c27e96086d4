package dev.kubeone.workflows.contract;

import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** A rollout, which plans every cluster of a fleet and then starts their ordinary runs, wave by wave. */
@WorkflowInterface
public interface FleetWorkflow {
    /** Fails if the request is refused or the rollout is cancelled. */
    @WorkflowMethod
    RolloutStatus roll(FleetRequest request);

    @QueryMethod(description = "the state of every cluster, and what the rollout is waiting for")
    RolloutStatus status();

    /** Approves the plans, or the wave that the request names as its part. */
    @UpdateMethod
    Answer approve(ApproveRequest request);

    @UpdateValidatorMethod(updateName = "approve")
    void validateApprove(ApproveRequest request);

    /** Starts no more clusters. Runs continue, and so does the soak time. */
    @UpdateMethod
    Answer pause(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "pause")
    void validatePause(DecisionRequest request);

    /** Ends a pause. */
    @UpdateMethod
    Answer resume(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "resume")
    void validateResume(DecisionRequest request);

    /** Tries the failed cluster that the request names as its step again, or all of them. */
    @UpdateMethod
    Answer retry(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "retry")
    void validateRetry(DecisionRequest request);

    /** Leaves out the cluster that the request names as its step. */
    @UpdateMethod
    Answer skip(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "skip")
    void validateSkip(DecisionRequest request);

    /** Starts no more clusters, and ends when the open runs have finished. */
    @UpdateMethod
    Answer cancel(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "cancel")
    void validateCancel(DecisionRequest request);
}
