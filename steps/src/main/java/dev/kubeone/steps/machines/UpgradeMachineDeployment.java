package dev.kubeone.steps.machines;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Sets the kubelet version of a MachineDeployment and keeps its other fields. Its controller replaces the machines. */
@Does("upgrade MachineDeployments")
public final class UpgradeMachineDeployment implements ClusterStep<UpgradeMachineDeployment.Inputs> {
    /** @param kubelet the version, without a leading v */
    public record Inputs(String machineDeployment, String kubelet) {}

    @Override
    public boolean wanted(ClusterView view) {
        return false;
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return all(view).stream().findFirst();
    }

    @Override
    public List<PlannedStep> all(ClusterView view) {
        return new MachineScope(view)
                .upgraded().stream()
                        .flatMap(facts -> Need.of(this, Difference.of("kubelet", facts.kubelet(), view.version()))
                                .about(new Subject(Subject.Kind.MACHINES, facts.name()))
                                .title("upgrade MachineDeployment " + facts.name())
                                .inputs(new Inputs(facts.name(), view.version()))
                                .timeoutSeconds(120)
                                .attempts(6)
                                .skippable()
                                .after(facts.name())
                                .planned()
                                .stream())
                        .toList();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var name = inputs.machineDeployment();
        try (var api = context.api()) {
            var current = api.machines().deployments().stream()
                    .anyMatch(each ->
                            each.name().equals(name) && each.wanted().kubelet().equals(inputs.kubelet()));
            if (!current && !api.machines().setKubelet(name, inputs.kubelet())) {
                throw FailureKind.WAITING_FOR_DECISION.error(
                        "upgrade MachineDeployment " + name, name, "it was deleted during the run", "skip the step");
            }
            return new StepResult(!current, current ? "up to date" : "set to v" + inputs.kubelet(), 0);
        }
    }
}
