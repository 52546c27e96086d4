package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fields.Limit;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Validates and applies operator decisions. Each {@code refuse…} method throws an exception with a message for the
 * operator and has no side effects. A decision that passes validation cannot fail.
 */
record OperatorDecisions(RunRecord run) {
    void refuseApprove(ApproveRequest request) {
        refuseOver("approve");
        refuseIf(
                run.state() != RunState.AWAITING_APPROVAL,
                "the run is not waiting for approval; its state is " + run.state() + stageText());
        refuseIf(
                !run.phase().awaitedPart().equals(request.part()),
                run.phase().awaitedPart().isEmpty()
                        ? "the run is waiting for approval of the whole plan, not of a stage"
                        : "the run is waiting for approval of a different stage: "
                                + run.phase().awaitedPart());
        var shown = run.plan().hash();
        refuseIf(
                !shown.equals(request.planHash()),
                "plan " + request.planHash() + " is not the current plan (" + shown
                        + "); review and approve the current plan");
    }

    Answer approve(ApproveRequest request) {
        if (!run.phase().awaitedPart().isEmpty()) {
            run.decisions().add(request.who(), "approve", run.phase().awaitedPart());
            run.approveAwaitedPart();
            return answer(request.part() + ": approved");
        }
        run.decisions().approvePlan(request.planHash());
        run.decisions().add(request.who(), "approve", request.planHash());
        run.phase().enter(RunState.OBSERVING, "a second observation before the approved plan runs");
        return answer(
                "plan " + request.planHash() + " is approved; it runs if a second observation produces the same plan");
    }

    void refuseSetMaxUnavailable(LimitRequest request) {
        refuseOver("set max-unavailable");
        refuseCancelling();
        refuseIf(
                !run.walking(),
                "the plan has not started; change upgrade.maxUnavailable in the manifest and start a new run");
        refuseIf(run.batchesLeft() == 0, "no worker batches remain to be resized");
        refuseIf(
                !Limit.wellFormed(request.maxUnavailable())
                        || Limit.parse(request.maxUnavailable()).number() == 0,
                "'" + request.maxUnavailable() + "' is not a positive number of hosts or a percentage such as 25%");
    }

    Answer setMaxUnavailable(LimitRequest request) {
        var reason = request.reason().isEmpty() ? "" : " (" + request.reason() + ")";
        run.decisions().add(request.who(), "set max-unavailable", request.maxUnavailable() + reason);
        run.limitTo(Limit.parse(request.maxUnavailable()));
        return answer(
                "max-unavailable is now " + request.maxUnavailable() + "; remaining batches: " + run.batchesLeft());
    }

    void refusePause(DecisionRequest request) {
        refuseOver("pause");
        refuseCancelling();
        refuseIf(run.decisions().paused(), "the run is already paused" + by("pause"));
        refuseIf(
                run.state() == RunState.AWAITING_APPROVAL,
                "the run is waiting for approval and cannot be paused; approve or cancel it");
    }

    Answer pause(DecisionRequest request) {
        run.decisions().add(request.who(), "pause", request.reason());
        run.decisions().pause();
        return answer("no new steps will start" + Waiting.ending(run));
    }

    void refuseResume(DecisionRequest request) {
        refuseOver("resume");
        refuseCancelling();
        refuseIf(!run.decisions().paused(), "the run is not paused; its state is " + run.state() + stageText());
    }

    Answer resume(DecisionRequest request) {
        run.decisions().add(request.who(), "resume", request.reason());
        run.decisions().resume();
        return answer("the run has resumed");
    }

    void refuseRetry(DecisionRequest request) {
        refuseOver("retry");
        refuseCancelling();
        if (request.stepId().isEmpty()) {
            refuseIf(run.steps().parked().isEmpty(), "no step is parked, so there is nothing to retry");
        } else {
            refuseUnlessParked(request.stepId(), "retry");
        }
    }

    Answer retry(DecisionRequest request) {
        var chosen = request.stepId().isEmpty()
                ? run.steps().parked()
                : List.of(run.steps().get(request.stepId()));
        for (var step : chosen) {
            run.decisions().add(request.who(), "retry", about(step, request));
            step.retry(RunRecord.now());
        }
        return answer(count(chosen.size()) + " to be retried" + (run.decisions().paused() ? " after resume" : ""));
    }

    void refuseSkip(DecisionRequest request) {
        refuseOver("skip");
        refuseCancelling();
        var parked = run.steps().parked();
        refuseIf(parked.isEmpty(), "no step is parked, so there is nothing to skip");
        if (request.stepId().isEmpty()) {
            refuseIf(parked.size() > 1, "several steps are parked; specify the one to skip: " + ids(parked));
        } else {
            refuseUnlessParked(request.stepId(), "skip");
        }
        var step = chosen(request);
        refuseIf(
                !step.step().policy().skippable(),
                "step " + step.step().id()
                        + " cannot be skipped because later steps depend on it; retry it or cancel the run");
    }

    Answer skip(DecisionRequest request) {
        var step = chosen(request);
        run.decisions().add(request.who(), "skip", about(step, request));
        step.skip(request.who(), RunRecord.now());
        return answer("the run continues without " + step.text());
    }

    void refuseForce(DecisionRequest request) {
        refuseOver("force");
        refuseCancelling();
        var parked = run.steps().parked();
        refuseIf(parked.isEmpty(), "no step is parked, so there is nothing to force");
        if (request.stepId().isEmpty()) {
            refuseIf(parked.size() > 1, "several steps are parked; specify the one to force: " + ids(parked));
        } else {
            refuseUnlessParked(request.stepId(), "force");
        }
        var step = chosen(request);
        refuseIf(
                !step.step().mayBeForced(),
                "step " + step.step().id() + " cannot be forced; fix the cause, then retry");
    }

    Answer force(DecisionRequest request) {
        var step = chosen(request);
        run.decisions().add(request.who(), "force", about(step, request));
        step.force(request.who(), RunRecord.now());
        return answer(step.text() + " will be retried, forced by " + request.who());
    }

    void refuseSign() {
        refuseOver("sign");
    }

    /** The signature is the update's header, which workers read from the history. */
    Answer sign(DecisionRequest request) {
        run.decisions().add(request.who(), "sign", request.reason());
        var refused = run.steps().parked().stream()
                .filter(step -> step.failure().kind() == FailureKind.CREDENTIALS)
                .toList();
        refused.forEach(step -> step.retry(RunRecord.now()));
        return answer("signed by " + request.who()
                + (refused.isEmpty() ? "" : "; " + count(refused.size()) + " to be retried"));
    }

    void refuseCancel(DecisionRequest request) {
        refuseOver("cancel");
        refuseCancelling();
    }

    Answer cancel(DecisionRequest request) {
        run.decisions().add(request.who(), "cancel", request.reason());
        run.decisions().cancel();
        return answer("no new steps will start" + Waiting.ending(run));
    }

    private StepRecord chosen(DecisionRequest request) {
        return request.stepId().isEmpty()
                ? run.steps().parked().get(0)
                : run.steps().get(request.stepId());
    }

    private void refuseUnlessParked(String stepId, String verb) {
        var step = run.steps().find(stepId).orElse(null);
        refuseIf(
                step == null,
                "the plan has no step " + stepId
                        + (run.steps().parked().isEmpty()
                                ? ""
                                : "; parked steps: " + ids(run.steps().parked())));
        if (step != null) {
            refuseIf(
                    step.state() != StepState.PARKED,
                    "step " + stepId + " is " + step.state() + "; you can only " + verb + " a parked step");
        }
    }

    private void refuseOver(String verb) {
        refuseIf(run.state().over(), "the run has finished (" + run.state() + "), so there is nothing to " + verb);
    }

    private void refuseCancelling() {
        refuseIf(
                run.decisions().cancelRequested() && !run.state().over(),
                "the run is already being cancelled" + by("cancel"));
    }

    private String by(String what) {
        return run.decisions()
                .last(what)
                .map(decision -> " by " + decision.who())
                .orElse("");
    }

    private String stageText() {
        return run.stage().isEmpty() ? "" : " (" + run.stage() + ")";
    }

    private Answer answer(String message) {
        return new Answer(run.state(), message);
    }

    private static String about(StepRecord step, DecisionRequest request) {
        return step.step().id() + (request.reason().isEmpty() ? "" : " (" + request.reason() + ")");
    }

    private static String ids(List<StepRecord> steps) {
        return steps.stream().limit(10).map(step -> step.step().id()).collect(Collectors.joining(", "));
    }

    private static String count(int steps) {
        return steps == 1 ? "1 step" : steps + " steps";
    }

    private static void refuseIf(boolean wrong, String sentence) {
        if (wrong) {
            throw new IllegalArgumentException(sentence);
        }
    }
}
