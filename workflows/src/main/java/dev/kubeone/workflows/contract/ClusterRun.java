package dev.kubeone.workflows.contract;

import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.run.RunStatus;
import io.temporal.workflow.QueryMethod;
import io.temporal.workflow.UpdateMethod;
import io.temporal.workflow.UpdateValidatorMethod;
import io.temporal.workflow.WorkflowInterface;
import org.jspecify.annotations.Nullable;

/**
 * The queries and updates that every cluster run supports. Decisions are validated updates, so a rejected decision
 * returns a reason and is not recorded in the history.
 */
@WorkflowInterface
public interface ClusterRun {

    @QueryMethod(description = "the state and progress of the run, and what it is waiting for")
    RunStatus status();

    /** Returns the current plan, or null if there is none yet. */
    @QueryMethod(description = "the current plan")
    @Nullable
    Plan plan();

    /** Approves the plan or the pending stage. Rejected if the plan has changed. */
    @UpdateMethod
    Answer approve(ApproveRequest request);

    @UpdateValidatorMethod(updateName = "approve")
    void validateApprove(ApproveRequest request);

    /** Sets how many workers are processed in parallel, and regroups the batches that have not started. */
    @UpdateMethod
    Answer setMaxUnavailable(LimitRequest request);

    @UpdateValidatorMethod(updateName = "setMaxUnavailable")
    void validateSetMaxUnavailable(LimitRequest request);

    /** Pauses at the next safe point. Running steps finish, and no new steps start. */
    @UpdateMethod
    Answer pause(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "pause")
    void validatePause(DecisionRequest request);

    /** Resumes a paused run. */
    @UpdateMethod
    Answer resume(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "resume")
    void validateResume(DecisionRequest request);

    /** Retries parked steps with a new set of attempts. */
    @UpdateMethod
    Answer retry(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "retry")
    void validateRetry(DecisionRequest request);

    /** Skips a parked step, if the step allows it. */
    @UpdateMethod
    Answer skip(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "skip")
    void validateSkip(DecisionRequest request);

    /** Retries a parked step without its safety checks, and records who forced it. */
    @UpdateMethod
    Answer force(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "force")
    void validateForce(DecisionRequest request);

    /** Authorizes a run that was started without a signature, and retries the steps that were refused for it. */
    @UpdateMethod
    Answer sign(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "sign")
    void validateSign(DecisionRequest request);

    /** Cancels the run at the next safe point. Running steps finish first, so that they are not left incomplete. */
    @UpdateMethod
    Answer cancel(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "cancel")
    void validateCancel(DecisionRequest request);
}
