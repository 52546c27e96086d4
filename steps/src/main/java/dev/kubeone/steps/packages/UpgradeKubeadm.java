package dev.kubeone.steps.packages;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/**
 * Installs the new kubeadm version, which determines the versions of the other components. Running components are not
 * affected.
 */
@Does("upgrade kubeadm")
public final class UpgradeKubeadm implements HostScript<UpgradeKubeadm.Inputs> {
    public record Inputs(KubernetesPrograms programs) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return NodeVersion.program("kubeadm", host.facts().software().kubeadm(), view.version())
                .flatMap(differs -> Need.of(this, host, differs)
                        .inputs(new Inputs(KubernetesPrograms.of(view, host, view.version(), "kubeadm")))
                        .timeoutSeconds(900)
                        .planned());
    }

    @Override
    public Script script(String variant) {
        return InstallKubernetes.installing(variant);
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(inputs.programs().variant()), inputs);
    }
}
