package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.messages.CarriedStep;
import dev.kubeone.model.messages.CarriedStepBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import dev.kubeone.model.run.StepStatusBuilder;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The execution state of one step. */
final class StepRecord {
    private PlannedStep step;
    private StepState state = StepState.PENDING;
    private long startedAtMs;
    private long sinceMs;
    private long endedAtMs;
    private long hostMs;
    private String message = "";
    private @Nullable Failure failure;
    private boolean quarantined;
    private List<String> warnings = List.of();

    StepRecord(PlannedStep step) {
        this.step = step;
    }

    /** Returns whether the step is still in its initial state. */
    boolean untouched() {
        return state == StepState.PENDING && startedAtMs == 0 && !step.mayBeForced();
    }

    CarriedStep carried() {
        return CarriedStepBuilder.builder()
                .id(step.id())
                .state(state)
                .startedAtMs(startedAtMs)
                .sinceMs(sinceMs)
                .endedAtMs(endedAtMs)
                .hostMs(hostMs)
                .message(message)
                .failure(failure)
                .quarantined(quarantined)
                .warnings(warnings)
                .forcedBy(step.inputs().getOrDefault(PlannedStep.FORCE, ""))
                .build();
    }

    void restore(CarriedStep carried) {
        state = carried.state();
        startedAtMs = carried.startedAtMs();
        sinceMs = carried.sinceMs();
        endedAtMs = carried.endedAtMs();
        hostMs = carried.hostMs();
        message = carried.message();
        failure = carried.failure();
        quarantined = carried.quarantined();
        warnings = carried.warnings();
        if (step.mayBeForced()) {
            step = step.forcedBy(carried.forcedBy());
        }
    }

    PlannedStep step() {
        return step;
    }

    StepState state() {
        return state;
    }

    /** Returns when the step entered its current state, in epoch milliseconds. */
    long sinceMs() {
        return sinceMs;
    }

    /** Returns a label such as "cp-2: kubeadm join". */
    String text() {
        return step.host() + ": " + step.title();
    }

    /** Returns the failure of a parked step. */
    Failure failure() {
        return Objects.requireNonNull(failure, "the step is not parked");
    }

    boolean over() {
        return state.over();
    }

    void start(long nowMs) {
        state = StepState.RUNNING;
        startedAtMs = startedAtMs == 0 ? nowMs : startedAtMs;
        sinceMs = nowMs;
        failure = null;
        message = "";
    }

    void finish(StepResult result, long nowMs) {
        end(StepState.DONE, result.message(), nowMs);
        hostMs = result.hostMs();
        warnings = result.warnings();
    }

    void park(Failure why, long nowMs) {
        state = StepState.PARKED;
        sinceMs = nowMs;
        failure = why;
        message = why.sentence();
    }

    boolean quarantined() {
        return quarantined;
    }

    void retry(long nowMs) {
        quarantined = false;
        endedAtMs = 0;
        state = StepState.PENDING;
        sinceMs = nowMs;
    }

    /** Retries the step and records who forced it. */
    void force(String who, long nowMs) {
        step = step.forcedBy(who);
        retry(nowMs);
    }

    void skip(String who, long nowMs) {
        end(StepState.SKIPPED, "skipped by " + who, nowMs);
        if (step.gate()) {
            warnings = List.of(who + " skipped a failed check (" + text() + ")");
        }
    }

    /** Skips the step because its host is quarantined. */
    void quarantine(Failure why, long nowMs) {
        quarantined = true;
        end(StepState.SKIPPED, StepStatus.QUARANTINED + why.sentence(), nowMs);
    }

    /** Records that a cancellation interrupted the step while it was waiting. */
    void interrupt(String why, long nowMs) {
        end(StepState.CANCELLED, "interrupted: " + why, nowMs);
    }

    boolean started() {
        return startedAtMs > 0;
    }

    void cancel(long nowMs) {
        end(StepState.CANCELLED, state == StepState.PARKED ? message : "not started", nowMs);
    }

    private void end(StepState last, String text, long nowMs) {
        state = last;
        message = text;
        sinceMs = nowMs;
        endedAtMs = nowMs;
    }

    /** @param heldBackBy the unfinished step that this one depends on, or "" */
    StepStatus status(String heldBackBy) {
        return StepStatusBuilder.builder()
                .id(step.id())
                .name(step.name())
                .host(step.host())
                .title(step.title())
                .state(state)
                .startedAtMs(startedAtMs)
                .endedAtMs(endedAtMs)
                .hostMs(hostMs)
                .message(state == StepState.PENDING && !heldBackBy.isEmpty() ? "waiting for " + heldBackBy : message)
                .skippable(step.policy().skippable())
                .failure(failure)
                .kind(step.kind())
                .subject(step.subject())
                .warnings(warnings)
                .build();
    }
}
