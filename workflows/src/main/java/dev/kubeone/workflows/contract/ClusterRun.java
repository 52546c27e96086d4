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
 * What every run of a cluster answers to. Decisions are validated updates: a refused one leaves no trace in history
 * and says why.
 */
@WorkflowInterface
public interface ClusterRun {

    /** Where the run stands. */
    @QueryMethod(description = "the state and progress of the run, and what it is waiting for")
    RunStatus status();

    /** The plan that is shown or runs; null while there is none. */
    @QueryMethod(description = "the current plan")
    @Nullable
    Plan plan();

    /** Lets the plan run, or the part of it that the run waits before. Refused if another one is shown by now. */
    @UpdateMethod
    Answer approve(ApproveRequest request);

    @UpdateValidatorMethod(updateName = "approve")
    void validateApprove(ApproveRequest request);

    /** Sets how many workers are worked on at once: batches that have not begun are regrouped. */
    @UpdateMethod
    Answer setMaxUnavailable(LimitRequest request);

    @UpdateValidatorMethod(updateName = "setMaxUnavailable")
    void validateSetMaxUnavailable(LimitRequest request);

    /** Stops at the next safe point: running steps end, no new ones start. */
    @UpdateMethod
    Answer pause(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "pause")
    void validatePause(DecisionRequest request);

    /** Goes on after a pause. */
    @UpdateMethod
    Answer resume(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "resume")
    void validateResume(DecisionRequest request);

    /** Tries parked steps again with fresh attempts. */
    @UpdateMethod
    Answer retry(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "retry")
    void validateRetry(DecisionRequest request);

    /** Goes on without a parked step that allows it. */
    @UpdateMethod
    Answer skip(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "skip")
    void validateSkip(DecisionRequest request);

    /** Tries a parked step again, past what it respects otherwise; the name of who decided stays in the run. */
    @UpdateMethod
    Answer force(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "force")
    void validateForce(DecisionRequest request);

    /** Authorizes a run that was started without a signature, and retries the steps that were refused for it. */
    @UpdateMethod
    Answer sign(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "sign")
    void validateSign(DecisionRequest request);

    /** Ends the run at the next safe point: running steps end first, nothing is left half done that can be finished. */
    @UpdateMethod
    Answer cancel(DecisionRequest request);

    @UpdateValidatorMethod(updateName = "cancel")
    void validateCancel(DecisionRequest request);
}
