package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.run.HookSteps;
import dev.kubeone.model.run.StepState;
import io.temporal.workflow.Promise;
import java.util.List;
import java.util.function.Function;

/**
 * Uncordons the nodes that a cancelled run has fully or partly drained, using the plan's uncordon steps. A node with a
 * failed step, or with a hook that must precede the uncordon, remains cordoned to keep pods off it.
 */
final class CancelledDrains {
    /** The name of the step that uncordons a node drained by the same plan. */
    private static final String UNCORDON = "UncordonNode";

    private final RunRecord run;
    private final Function<PlannedStep, Promise<StepResult>> start;

    private record Opening(StepRecord step, Promise<StepResult> promise) {}

    CancelledDrains(RunRecord run, Function<PlannedStep, Promise<StepResult>> start) {
        this.run = run;
        this.start = start;
    }

    /** Returns after every node has been attempted. */
    void uncordon() {
        var openings = due().stream().map(this::begin).toList();
        openings.forEach(this::end);
    }

    private List<StepRecord> due() {
        return run.steps().all().stream()
                .filter(step -> step.step().name().equals(UNCORDON) && step.state() == StepState.PENDING)
                .filter(step -> drained(step.step().host()) && !awaitsHook(step))
                .toList();
    }

    private boolean awaitsHook(StepRecord uncordon) {
        var earlier = run.steps().all().stream()
                .takeWhile(step -> !step.equals(uncordon))
                .filter(step -> step.step().host().equals(uncordon.step().host()))
                .reduce((one, later) -> later);
        return earlier.map(step -> step.status(""))
                .filter(step -> HookSteps.runsAt(step, Hooks.Point.beforeUncordon))
                .filter(step -> step.state() != StepState.DONE && step.state() != StepState.SKIPPED)
                .isPresent();
    }

    /** Considers only interruptible drains. Plans in histories of older versions have none. */
    private boolean drained(String host) {
        var steps = run.steps().all().stream()
                .filter(step -> step.step().host().equals(host))
                .toList();
        return steps.stream().anyMatch(step -> step.step().policy().interruptible() && step.started())
                && steps.stream().noneMatch(step -> step.state() == StepState.PARKED);
    }

    private Opening begin(StepRecord step) {
        step.start(RunRecord.now());
        return new Opening(step, start.apply(step.step()));
    }

    private void end(Opening opening) {
        var failure = opening.promise().getFailure();
        if (failure == null) {
            opening.step().finish(opening.promise().get(), RunRecord.now());
        } else {
            var step = opening.step().step();
            opening.step().park(StepFailure.read(failure, step.title(), step.host()), RunRecord.now());
        }
    }
}
