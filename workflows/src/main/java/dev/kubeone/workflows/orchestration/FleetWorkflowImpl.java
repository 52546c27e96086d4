package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.fleet.RolloutStatus;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.FleetWorkflow;
import dev.kubeone.workflows.contract.RunEnd;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Workflow;
import io.temporal.workflow.WorkflowInit;

/** Implements {@link FleetWorkflow}. */
public final class FleetWorkflowImpl implements FleetWorkflow {
    private static final int PLANS_AT_ONCE = 10;

    private final FleetRecord fleet;
    private final FleetDecisions decisions;
    private final HistoryLimit limit;

    @WorkflowInit
    public FleetWorkflowImpl(FleetRequest request) {
        this(request, HistoryLimit.DEFAULT);
    }

    FleetWorkflowImpl(FleetRequest request, HistoryLimit limit) {
        this.limit = limit;
        fleet = new FleetRecord(request, PLANS_AT_ONCE);
        decisions = new FleetDecisions(fleet);
    }

    /** A Temporal cancellation behaves like the cancel update, so the work runs in a detached scope. */
    @Override
    public RolloutStatus roll(FleetRequest request) {
        CancellationScope.current()
                .getCancellationRequest()
                .thenApply(
                        reason -> decisions.cancel(new DecisionRequest("", "Temporal", reason == null ? "" : reason)));
        Workflow.newDetachedCancellationScope(() -> {
                    var notifier = new FleetNotifier(fleet);
                    Runnable changed = () -> {
                        if (!fleet.decisions().cancelRequested() && limit.isReachedBy(fleet)) {
                            decisions.cancel(new DecisionRequest("", "the rollout", HistoryLimit.REASON));
                            notifier.stopped(HistoryLimit.REASON);
                        }
                        publish();
                        notifier.changed();
                    };
                    fleet.enter(new FleetRunner(fleet, changed).run());
                    publish();
                    notifier.end();
                    Workflow.await(Workflow::isEveryHandlerFinished);
                })
                .run();
        if (fleet.phase() == RunState.REFUSED) {
            throw FailureCodec.encodeFinal(fleet.surveys().refusal().orElseThrow());
        }
        if (fleet.phase() == RunState.CANCELLED) {
            throw RunEnd.cancelled(status());
        }
        return status();
    }

    private void publish() {
        Workflow.setCurrentDetails(FleetDetails.of(
                status(), fleet.request().requestedBy(), Workflow.getInfo().getNamespace()));
    }

    private Answer published(Answer answer) {
        publish();
        return answer;
    }

    @Override
    public RolloutStatus status() {
        return fleet.status();
    }

    @Override
    public Answer approve(ApproveRequest request) {
        return published(decisions.approve(request));
    }

    @Override
    public void validateApprove(ApproveRequest request) {
        decisions.refuseApprove(request);
    }

    @Override
    public Answer pause(DecisionRequest request) {
        return published(decisions.pause(request));
    }

    @Override
    public void validatePause(DecisionRequest request) {
        decisions.refusePause();
    }

    @Override
    public Answer resume(DecisionRequest request) {
        return published(decisions.resume(request));
    }

    @Override
    public void validateResume(DecisionRequest request) {
        decisions.refuseResume();
    }

    @Override
    public Answer retry(DecisionRequest request) {
        return published(decisions.retry(request));
    }

    @Override
    public void validateRetry(DecisionRequest request) {
        decisions.refuseRetry(request);
    }

    @Override
    public Answer skip(DecisionRequest request) {
        return published(decisions.skip(request));
    }

    @Override
    public void validateSkip(DecisionRequest request) {
        decisions.refuseSkip(request);
    }

    @Override
    public Answer cancel(DecisionRequest request) {
        return published(decisions.cancel(request));
    }

    @Override
    public void validateCancel(DecisionRequest request) {
        decisions.refuseEnding();
    }
}
