package dev.kubeone.steps.machines;

import dev.kubeone.model.facts.MachineDeploymentFacts;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.stream.Stream;

/** Starts the replacement of the machines of a MachineDeployment, which receive the endpoint and CAs only when they join. */
@Does("replace machines")
public final class ReplaceMachines implements Step<ReplaceMachines.Inputs> {

    public record Inputs(String machineDeployment) {}

    /** Returns this step and the wait for its rollout, for every MachineDeployment in the cluster. */
    public Stream<PlannedStep> planned(ClusterView view, String reason) {
        return view.facts().api().machineDeployments().stream()
                .map(MachineDeploymentFacts::name)
                .flatMap(name -> Stream.of(
                        Need.of(this, reason)
                                .about(new Subject(Subject.Kind.MACHINES, name))
                                .title("replace the machines of " + name)
                                .inputs(new Inputs(name))
                                .timeoutSeconds(120)
                                .attempts(6)
                                .skippable()
                                .after(name)
                                .planned(),
                        new RollOutMachines()
                                .planned(name, "")
                                .map(step -> step.toBuilder()
                                        .id(step.id() + "/replaced")
                                        .build())))
                .flatMap(Optional::stream);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var exists = api.machines().replaceAll(inputs.machineDeployment(), context.jobId());
            return new StepResult(exists, exists ? "replacement started" : "it no longer exists", 0);
        }
    }
}
