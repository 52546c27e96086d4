package dev.kubeone.steps.machines;

import dev.kubeone.model.facts.MachineDeploymentFacts;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.machines.Machine;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Deletes a MachineDeployment and waits until the provider has deleted all of its machines. */
@Does("remove machines that are not in the manifest")
public final class RemoveMachines implements ClusterStep<RemoveMachines.Inputs> {
    private static final Duration DRAINED = Duration.ofHours(2);
    private static final Duration AT_ONCE = Duration.ofMinutes(15);

    /** @param drains whether to evict pods first, respecting their budgets */
    public record Inputs(String machineDeployment, boolean drains, long limitSeconds) {}

    @Override
    public boolean wanted(ClusterView view) {
        return false;
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    /** Plans steps only if the user requested host removal. */
    @Override
    public List<PlannedStep> all(ClusterView view) {
        return !view.removesHosts()
                ? List.of()
                : left(view).stream()
                        .map(facts -> planned(facts, "it is no longer in the manifest", true, DRAINED))
                        .toList();
    }

    /** Returns the managed MachineDeployments that are no longer in the manifest. */
    public static List<MachineDeploymentFacts> left(ClusterView view) {
        var wanted = WantedMachines.of(view.manifest());
        return view.facts().api().machineDeployments().stream()
                .filter(MachineDeploymentFacts::ours)
                .filter(facts -> wanted.find(facts.name()).isEmpty())
                .toList();
    }

    /** Removes all MachineDeployments without draining, because the whole cluster is being removed. */
    public List<PlannedStep> forReset(ClusterView view) {
        return view.facts().api().machineDeployments().stream()
                .map(facts ->
                        planned(facts, "its machines would otherwise remain at the cloud provider", false, AT_ONCE))
                .toList();
    }

    private PlannedStep planned(MachineDeploymentFacts facts, String why, boolean drains, Duration limit) {
        var name = facts.name();
        return Need.of(this, Difference.because(why + "; machines: " + facts.machines()))
                .about(new Subject(Subject.Kind.MACHINES, name))
                .title("remove MachineDeployment " + name + " and its machines")
                .inputs(new Inputs(name, drains, limit.toSeconds()))
                .timeoutSeconds((int) limit.toSeconds() + 60)
                .attempts(1)
                .skippable()
                .interruptible()
                .after(name)
                .planned()
                .orElseThrow();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var name = inputs.machineDeployment();
        boolean there;
        try (var api = context.api()) {
            there = api.machines().delete(name, inputs.drains());
        }
        var probe = new CachedProbe(context.progress().time(), () -> {
            try (var api = context.api()) {
                return find(api, name).map(left -> text(left, Hints.of(api, left)));
            }
        });
        context.progress()
                .await(
                        "machines of " + name + " to be deleted",
                        Duration.ofSeconds(inputs.limitSeconds()),
                        probe::check);
        return new StepResult(there, there ? "all machines deleted" : "already deleted", 0);
    }

    private static Optional<MachineDeployment> find(ClusterApi api, String name) {
        return api.machines().deployments().stream()
                .filter(each -> each.name().equals(name))
                .findFirst();
    }

    private static String text(MachineDeployment left, Hints hints) {
        return left.machines().isEmpty()
                ? "the MachineDeployment still exists"
                : "remaining: "
                        + left.machines().stream()
                                .map(machine -> describe(machine, hints))
                                .collect(Collectors.joining(", "));
    }

    private static String describe(Machine machine, Hints hints) {
        var error = machine.error().isEmpty() ? "" : " (" + machine.error() + ")";
        return machine.name() + error + hints.of(machine);
    }
}
