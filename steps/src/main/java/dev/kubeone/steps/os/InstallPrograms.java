package dev.kubeone.steps.os;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/** Installs the distribution's packages for programs that later steps need, such as tar on a minimal image. */
public final class InstallPrograms implements HostStep<InstallPrograms.Inputs>, ScriptStep {
    public record Inputs(String family, List<String> packages) {}

    @Override
    public String title() {
        return "install required tools";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var packages = HostPrograms.toInstall(host);
        return packages.isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                host,
                                List.of(Difference.because("not installed: " + String.join(", ", packages.keySet()))))
                        .inputs(new Inputs(
                                host.family().name(),
                                packages.values().stream().distinct().toList()))
                        .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass(), variant);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.family()), inputs);
    }
}
