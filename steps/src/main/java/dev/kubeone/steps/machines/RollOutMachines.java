package dev.kubeone.steps.machines;

import dev.kubeone.model.facts.MachineDeploymentFacts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Waits until all machines of a MachineDeployment are Ready at the desired kubelet version and no old ones remain. If a
 * machine is stuck, the step fails with the reason and the run parks.
 */
@Does("roll out machines")
public final class RollOutMachines implements ClusterStep<RollOutMachines.Inputs> {
    /** Enough to replace 100 machines sequentially. A stalled rollout is detected much earlier. */
    private static final Duration LONGEST = Duration.ofHours(24);

    public record Inputs(String machineDeployment) {}

    @Override
    public boolean wanted(ClusterView view) {
        return !new MachineScope(view).applied().isEmpty();
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    @Override
    public List<PlannedStep> all(ClusterView view) {
        var scope = new MachineScope(view);
        return Stream.concat(
                        scope.applied().stream().flatMap(object -> planned(object.name(), view).stream()),
                        scope.upgraded().stream().flatMap(facts -> planned(facts.name(), "").stream()))
                .toList();
    }

    private Optional<PlannedStep> planned(String name, ClusterView view) {
        var unfinished = view.facts()
                .api()
                .machineDeployment(name)
                .map(MachineDeploymentFacts::unfinished)
                .orElse("");
        if (unfinished.isEmpty()
                && ApplyMachineDeployment.differences(view, name).isEmpty()) {
            return Optional.empty();
        }
        return planned(name, unfinished);
    }

    Optional<PlannedStep> planned(String name, String unfinished) {
        return Need.of(
                        this,
                        Difference.because(unfinished.isEmpty() ? "the MachineDeployment is changing" : unfinished))
                .about(new Subject(Subject.Kind.MACHINES, name))
                .title("roll out machines of " + name)
                .inputs(new Inputs(name))
                .timeoutSeconds((int) LONGEST.toSeconds() + 60)
                .attempts(6)
                .skippable()
                .interruptible()
                .after(name)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var name = inputs.machineDeployment();
        var time = context.progress().time();
        var began = time.now();
        var probe = new CachedProbe(time, () -> poll(context, name, began, time.now()));
        context.progress().await("machines of " + name, LONGEST, probe::check);
        return new StepResult(false, "all machines of " + name + " are up to date", 0);
    }

    private static Optional<String> poll(StepContext context, String name, Instant began, Instant now) {
        try (var api = context.api()) {
            var deployment = api.machines().deployments().stream()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow(() -> stands(name, gone(name)));
            var hints = new MachineRollout(deployment, Hints.NONE).unfinished().isEmpty()
                    ? Hints.NONE
                    : Hints.of(api, deployment);
            return unfinished(deployment, hints, began, now);
        }
    }

    private static Optional<String> unfinished(MachineDeployment deployment, Hints hints, Instant began, Instant now) {
        var unfinished = new MachineRollout(deployment, hints).unfinished();
        if (unfinished.isPresent()) {
            new StuckMachines(deployment, hints, began, now).find().ifPresent(stuck -> {
                throw stands(deployment.name(), stuck);
            });
        }
        return unfinished;
    }

    private static StalledRollout gone(String name) {
        return new StalledRollout(
                "MachineDeployment " + name + " was deleted during the run",
                "cancel the run and start it again to create a new plan");
    }

    private static OperatorException stands(String name, StalledRollout stuck) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "roll out machines of " + name, name, stuck.why(), stuck.next() + "; or skip the step");
    }
}
