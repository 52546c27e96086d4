package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.encryption.UpgradeSecrets;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.NodeRole;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;

/**
 * Upgrades the kubelet configuration and any control plane components on each node except the first control plane node.
 */
@Does("kubeadm upgrade node")
public final class KubeadmUpgradeNode implements HostScript<KubeadmUpgradeNode.Inputs> {
    /** @param fast see {@link ControlPlaneUpgrade#fast}; absent for workers and in plans of older versions */
    public record Inputs(
            String kubernetesVersion,
            String role,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            Optional<Boolean> fast,
            Optional<String> node,
            PodPatches.Inputs patches) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = host.controlPlane() ? NodeVersion.controlPlane(view, host) : NodeVersion.kubelet(view, host);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(inputs(view, host))
                        .timeoutSeconds(1500)
                        .attempts(3)
                        .mayInterrupt(host.controlPlane())
                        .planned();
    }

    private static Inputs inputs(ClusterView view, HostView host) {
        var controlPlane = Optional.of(host).filter(HostView::controlPlane);
        return new Inputs(
                view.version(),
                host.role().word(),
                host.controlPlane() ? ControlPlaneFiles.inputs(view) : ControlPlaneFiles.Inputs.NONE,
                host.controlPlane() ? Encryption.inputs(view.manifest()) : Encryption.Inputs.NONE,
                controlPlane.map(any -> ControlPlaneUpgrade.fast(view)),
                controlPlane.map(HostView::nodeName),
                PodPatches.inputs(view, host));
    }

    @Override
    public Script script(String variant) {
        return ControlPlaneUpgrade.script(getClass());
    }

    @Override
    public Set<String> secrets() {
        return UpgradeSecrets.names();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return inputs.role().equals(NodeRole.WORKER.word())
                ? context.runJob(script(""), inputs)
                : context.runJob(script(""), inputs, () -> UpgradeSecrets.given(context, inputs.encryption()));
    }
}
