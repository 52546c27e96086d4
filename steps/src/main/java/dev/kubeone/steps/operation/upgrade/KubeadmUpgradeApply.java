package dev.kubeone.steps.operation.upgrade;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.apiserver.Encryption;
import dev.kubeone.steps.encryption.UpgradeSecrets;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.PodPatches;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;
import java.util.Set;

/**
 * Upgrades the first control plane node and the cluster-wide configuration. Uploads the kubeadm configuration from the
 * manifest, then runs {@code kubeadm upgrade apply}.
 */
@Does("kubeadm upgrade apply")
public final class KubeadmUpgradeApply implements HostScript<KubeadmUpgradeApply.Inputs> {
    /**
     * @param fast see {@link ControlPlaneUpgrade#fast}; absent in plans of older versions, as is {@code node}
     * @param force see {@link PlannedStep#FORCE}
     */
    public record Inputs(
            String kubernetesVersion,
            String kubeadmConfig,
            ControlPlaneFiles.Inputs files,
            Encryption.Inputs encryption,
            Optional<Boolean> fast,
            Optional<String> node,
            PodPatches.Inputs patches,
            Optional<String> force) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var differences = NodeVersion.controlPlane(view, host);
        return differences.isEmpty()
                ? Optional.empty()
                : Need.of(this, host, differences)
                        .inputs(inputs(view, host))
                        .timeoutSeconds(1500)
                        .attempts(3)
                        .mayInterrupt()
                        .mayBeForced()
                        .planned();
    }

    private static Inputs inputs(ClusterView view, HostView host) {
        return new Inputs(
                view.version(),
                new KubeadmConfig(view).upgrade(host),
                ControlPlaneFiles.inputs(view),
                Encryption.inputs(view.manifest()),
                Optional.of(ControlPlaneUpgrade.fast(view)),
                Optional.of(host.nodeName()),
                PodPatches.inputs(view, host),
                Optional.empty());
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
        return context.runJob(script(""), inputs, () -> UpgradeSecrets.given(context, inputs.encryption()));
    }
}
