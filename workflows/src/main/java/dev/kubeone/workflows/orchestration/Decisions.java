package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.plan.Limit;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.StepState;
import java.util.List;
import java.util.stream.Collectors;

/**
 * What people decide about a run. Each decision is first checked: a {@code refuse…} method throws with the sentence the
 * person reads and changes nothing; after it the decision itself cannot fail.
 */
final class Decisions {
    private final RunRecord run;

    Decisions(RunRecord run) {
        this.run = run;
    }

    void refuseApprove(ApproveRequest request) {
        refuseOver("approve");
        refuseIf(
                run.state() != RunState.AWAITING_APPROVAL,
                "the run does not wait for approval: it is " + run.state() + stageText());
        refuseIf(
                !run.phase().awaitedPart().equals(request.part()),
                run.phase().awaitedPart().isEmpty()
                        ? "the run waits for approval of its plan, not of a part of it"
                        : "the run waits for approval of another part: "
                                + run.phase().awaitedPart());
        var shown = run.plan().hash();
        refuseIf(
                !shown.equals(request.planHash()),
                "plan " + request.planHash() + " is not the plan that is shown now (" + shown
                        + "): read it again and approve that one");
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
        return answer("plan " + request.planHash() + " is approved; it runs if a second observation finds the same");
    }

    void refuseSetMaxUnavailable(LimitRequest request) {
        refuseOver("set max-unavailable");
        refuseCancelling();
        refuseIf(!run.walking(), "no plan runs yet: change upgrade.maxUnavailable in the manifest and start again");
        refuseIf(run.batchesLeft() == 0, "no batch of workers is left that could be larger or smaller");
        refuseIf(
                !Limit.wellFormed(request.maxUnavailable())
                        || Limit.parse(request.maxUnavailable()).number() == 0,
                "'" + request.maxUnavailable() + "' is neither a number of hosts from 1 nor a percentage such as 25%");
    }

    Answer setMaxUnavailable(LimitRequest request) {
        var reason = request.reason().isEmpty() ? "" : " (" + request.reason() + ")";
        run.decisions().add(request.who(), "set max-unavailable", request.maxUnavailable() + reason);
        run.limitTo(Limit.parse(request.maxUnavailable()));
        return answer("batches that have not begun are of " + request.maxUnavailable() + " now: " + run.batchesLeft()
                + " left");
    }

    void refusePause(DecisionRequest request) {
        refuseOver("pause");
        refuseCancelling();
        refuseIf(run.decisions().paused(), "the run is paused already" + by("pause"));
        refuseIf(
                run.state() == RunState.AWAITING_APPROVAL,
                "the run waits for approval: there is nothing to pause (approve or cancel it)");
    }

    Answer pause(DecisionRequest request) {
        run.decisions().add(request.who(), "pause", request.reason());
        run.decisions().pause();
        return answer("no new step starts" + Waiting.ending(run));
    }

    void refuseResume(DecisionRequest request) {
        refuseOver("resume");
        refuseCancelling();
        refuseIf(!run.decisions().paused(), "the run is not paused: it is " + run.state() + stageText());
    }

    Answer resume(DecisionRequest request) {
        run.decisions().add(request.who(), "resume", request.reason());
        run.decisions().resume();
        return answer("the run goes on");
    }

    void refuseRetry(DecisionRequest request) {
        refuseOver("retry");
        refuseCancelling();
        if (request.stepId().isEmpty()) {
            refuseIf(run.steps().parked().isEmpty(), "no step is parked: there is nothing to retry");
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
        refuseIf(parked.isEmpty(), "no step is parked: there is nothing to skip");
        if (request.stepId().isEmpty()) {
            refuseIf(parked.size() > 1, "several steps are parked, name the one to skip: " + ids(parked));
        } else {
            refuseUnlessParked(request.stepId(), "skip");
        }
        var step = chosen(request);
        refuseIf(
                !step.step().policy().skippable(),
                "step " + step.step().id() + " cannot be skipped: what follows needs it (retry or cancel)");
    }

    Answer skip(DecisionRequest request) {
        var step = chosen(request);
        run.decisions().add(request.who(), "skip", about(step, request));
        step.skip(request.who(), RunRecord.now());
        return answer("the run goes on without " + step.text());
    }

    void refuseForce(DecisionRequest request) {
        refuseOver("force");
        refuseCancelling();
        var parked = run.steps().parked();
        refuseIf(parked.isEmpty(), "no step is parked: there is nothing to force");
        if (request.stepId().isEmpty()) {
            refuseIf(parked.size() > 1, "several steps are parked, name the one to force: " + ids(parked));
        } else {
            refuseUnlessParked(request.stepId(), "force");
        }
        var step = chosen(request);
        refuseIf(
                !step.step().mayBeForced(),
                "step " + step.step().id() + " cannot be forced: fix the cause, then retry");
    }

    Answer force(DecisionRequest request) {
        var step = chosen(request);
        run.decisions().add(request.who(), "force", about(step, request));
        step.force(request.who(), RunRecord.now());
        return answer(step.text() + " is retried, forced by " + request.who());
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
        return answer("no new step starts" + Waiting.ending(run));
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
                                : "; parked are: " + ids(run.steps().parked())));
        if (step != null) {
            refuseIf(
                    step.state() != StepState.PARKED,
                    "step " + stepId + " is " + step.state() + ", not parked: only parked steps can be decided on ("
                            + verb + ")");
        }
    }

    private void refuseOver(String verb) {
        refuseIf(run.state().over(), "the run is over (" + run.state() + "): there is nothing to " + verb);
    }

    private void refuseCancelling() {
        refuseIf(
                run.decisions().cancelRequested() && !run.state().over(),
                "the run is being cancelled already" + by("cancel"));
    }

    private String by(String what) {
        return run.decisions()
                .last(what)
                .map(decision -> ", by " + decision.who())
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
