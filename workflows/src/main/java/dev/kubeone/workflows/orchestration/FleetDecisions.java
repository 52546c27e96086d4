package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.fleet.ClusterProgress.State;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.run.RunState;
import java.util.List;

/** Validates and applies the decisions about a rollout, as {@link OperatorDecisions} does for a run. */
final class FleetDecisions {
    private final FleetRecord fleet;
    private final DecisionLog log;

    FleetDecisions(FleetRecord fleet) {
        this.fleet = fleet;
        this.log = fleet.decisions();
    }

    void refuseApprove(ApproveRequest request) {
        refuseEnding();
        refuseIf(fleet.phase() != RunState.AWAITING_APPROVAL, "the rollout is not waiting for approval");
        refuseIf(
                !fleet.awaitedWave().equals(request.part()) || !fleet.planHash().equals(request.planHash()),
                "the rollout is waiting for approval of something else; review it again");
    }

    Answer approve(ApproveRequest request) {
        log.add(request.who(), "approve", request.part().isEmpty() ? request.planHash() : request.part());
        fleet.enter(RunState.RUNNING);
        return answer(request.part().isEmpty() ? "the plans are approved" : "wave " + request.part() + " is approved");
    }

    void refusePause() {
        refuseEnding();
        refuseIf(log.paused(), "the rollout is already paused");
    }

    Answer pause(DecisionRequest request) {
        record("pause", request);
        log.pause();
        return answer("no more clusters will start" + stillRunning());
    }

    void refuseResume() {
        refuseEnding();
        refuseIf(!log.paused(), "the rollout is not paused");
    }

    Answer resume(DecisionRequest request) {
        record("resume", request);
        log.resume();
        return answer("the rollout has resumed");
    }

    void refuseRetry(DecisionRequest request) {
        refuseEnding();
        // The client retries parked steps first, so their runs may be under way again.
        var running = fleet.where(member -> member.hasOpenRun()
                && (request.stepId().isEmpty() || member.name().equals(request.stepId())));
        refuseIf(
                retried(request).isEmpty()
                        && running.isEmpty()
                        && fleet.surveys().refusal().isEmpty(),
                (request.stepId().isEmpty()
                                ? "no cluster of the current wave has failed"
                                : request.stepId() + " is not a failed cluster of the current wave")
                        + ", so there is nothing to retry");
    }

    /** A parked run takes its own decisions, so it is only surveyed again. */
    Answer retry(DecisionRequest request) {
        var retried = retried(request);
        record("retry", request);
        fleet.surveys().retry();
        retried.stream().filter(member -> !member.hasOpenRun()).forEach(FleetMember::retry);
        return answer(
                retried.isEmpty()
                        ? "the rollout checks its clusters again"
                        : FleetRecord.names(retried) + " will be retried");
    }

    private List<FleetMember> retried(DecisionRequest request) {
        return fleet.failing().stream()
                .filter(member -> request.stepId().isEmpty() || member.name().equals(request.stepId()))
                .toList();
    }

    void refuseSkip(DecisionRequest request) {
        refuseEnding();
        var member = named(request);
        refuseIf(
                member.hasOpenRun(),
                member.name() + " has an open run; let it finish, or cancel it: kubeone-client cancel "
                        + member.name());
        refuseIf(
                member.state() == State.DONE || member.state() == State.SKIPPED,
                member.name() + " is already " + member.state().word());
    }

    Answer skip(DecisionRequest request) {
        record("skip", request);
        named(request).skip(request.who());
        return answer("the rollout continues without " + request.stepId());
    }

    Answer cancel(DecisionRequest request) {
        record("cancel", request);
        log.cancel();
        return answer("no more clusters will start" + stillRunning());
    }

    void refuseEnding() {
        refuseIf(fleet.phase().over(), "the rollout has finished (" + fleet.phase() + ")");
        refuseIf(log.cancelRequested(), "the rollout is already being cancelled");
    }

    private FleetMember named(DecisionRequest request) {
        return fleet.members().stream()
                .filter(member -> member.name().equals(request.stepId()))
                .findFirst()
                .orElseThrow(
                        () -> new IllegalArgumentException("the fleet has no cluster \"" + request.stepId() + "\""));
    }

    private String stillRunning() {
        var running = fleet.where(FleetMember::hasOpenRun);
        return running.isEmpty() ? "" : "; still running: " + FleetRecord.names(running);
    }

    private void record(String what, DecisionRequest request) {
        log.add(
                request.who(),
                what,
                (request.stepId() + (request.reason().isEmpty() ? "" : " (" + request.reason() + ")")).strip());
    }

    private Answer answer(String message) {
        return new Answer(fleet.state(), message);
    }

    private static void refuseIf(boolean wrong, String sentence) {
        if (wrong) {
            throw new IllegalArgumentException(sentence);
        }
    }
}
