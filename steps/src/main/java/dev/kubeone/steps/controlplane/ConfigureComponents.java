package dev.kubeone.steps.controlplane;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubeadm.ComponentFlags;
import dev.kubeone.steps.kubeadm.KubeadmConfig;
import dev.kubeone.steps.kubeadm.ProgramFlags;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Updates the flags of etcd, the controller manager and the scheduler on a running control plane to match the manifest.
 */
public final class ConfigureComponents implements HostStep<ConfigureComponents.Inputs>, ScriptStep {
    /**
     * @param components the components to update, separated by spaces
     */
    public record Inputs(
            String components, String kubeadmConfig, Optional<String> kubernetesVersion, ProgramFlags.Inputs flags) {}

    @Override
    public String title() {
        return "configure control plane components";
    }

    /**
     * Not needed during a pending or unfinished upgrade, which updates the flags anyway. Manual changes are reverted
     * first.
     */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        if (!host.controlPlane() || !host.member() || NodeVersion.controlPlaneDiffers(view, host)) {
            return Optional.empty();
        }
        var seen = host.facts().components();
        var differing = new TreeMap<String, List<Difference>>();
        seen.flags().forEach((part, flags) -> {
            var differences = ComponentFlags.differences(part, flags, view.manifest());
            if (seen.versions().containsKey(part) && !differences.isEmpty() && !changedByHand(host, part)) {
                differing.put(part, differences);
            }
        });
        return differing.isEmpty()
                ? Optional.empty()
                : Need.of(
                                this,
                                host,
                                differing.values().stream()
                                        .flatMap(List::stream)
                                        .toList())
                        .inputs(new Inputs(
                                String.join(" ", differing.keySet()),
                                new KubeadmConfig(view).upgrade(host),
                                Optional.of(seen.version("kube-apiserver")),
                                ProgramFlags.of(view.manifest())))
                        .policy(1500, 3, false)
                        .mayInterrupt()
                        .planned();
    }

    private static boolean changedByHand(HostView host, String part) {
        return host.facts().record().drifts().stream()
                .anyMatch(drift -> drift.path().equals("/etc/kubernetes/manifests/" + part + ".yaml"));
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass())
                .with("kubelet/record.sh", "pki/bundle.sh", "controlplane/health.sh", "kubeadm/program-flags.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
