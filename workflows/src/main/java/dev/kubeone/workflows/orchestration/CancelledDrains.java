package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.run.HookSteps;
import dev.kubeone.model.run.StepState;
import io.temporal.workflow.Promise;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Uncordons the nodes that a cancelled run has fully or partly drained, using the plan's uncordon steps. A node with a
 * failed step, or with a hook that must precede the uncordon, remains cordoned to keep pods off it. A failed
 * drain does not count, because it has changed nothing on the host.
 */
final class CancelledDrains {
    /** The name of the step that uncordons a node drained by the same plan. */
    private static final String UNCORDON = "UncordonNode";

    private static final String DRAIN = "DrainNode";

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
        return stepsOf(host).anyMatch(step -> step.step().policy().interruptible() && step.started())
                && (parked(host).isEmpty() || onlyTheDrainFailed(host));
    }

    private boolean onlyTheDrainFailed(String host) {
        return parked(host).equals(List.of(DRAIN))
                && Workflow.getVersion("cancel-uncordons-after-a-failed-drain", Workflow.DEFAULT_VERSION, 1) == 1;
    }

    private List<String> parked(String host) {
        return stepsOf(host)
                .filter(step -> step.state() == StepState.PARKED)
                .map(step -> step.step().name())
                .toList();
    }

    private Stream<StepRecord> stepsOf(String host) {
        return run.steps().all().stream().filter(step -> step.step().host().equals(host));
    }

    private Opening begin(StepRecord step) {
        step.start(RunRecord.now());
        var planned = step.step();
        return new Opening(step, start.apply(parked(planned.host()).isEmpty() ? planned : brief(planned)));
    }

    /** A drain can fail because its node is dead, and the cancellation must not wait for that node. */
    private static PlannedStep brief(PlannedStep uncordon) {
        var inputs = new TreeMap<>(uncordon.inputs());
        inputs.put("WAIT_SECONDS", "10");
        return uncordon.toBuilder()
                .inputs(inputs)
                .policy(new StepPolicy(120, 2, true, false))
                .build();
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
