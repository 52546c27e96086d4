package dev.kubeone.steps.packages;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeReadiness;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/**
 * Restores a node's kubelet, kubeadm and kubectl to the cluster's version if they were changed. Pods keep running while
 * the kubelet restarts.
 */
public final class RestorePackages implements HostStep<RestorePackages.Inputs>, ScriptStep {
    private static final String KUBELET = "kubelet";

    public record Inputs(KubernetesPrograms programs, String node) {}

    @Override
    public String title() {
        return "restore Kubernetes binaries to the cluster version";
    }

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var moved = NodeVersion.programs(host.facts().software(), view.version());
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        var programs = moved.stream().map(Difference::path).toList();
        return Need.of(this, host, moved)
                .inputs(new Inputs(
                        KubernetesPrograms.of(view, host, view.version(), String.join(" ", programs)), host.nodeName()))
                .timeoutSeconds(900)
                .skippable()
                .mayInterrupt(programs.contains(KUBELET))
                .planned();
    }

    /** Includes the script that restarts a running kubelet. */
    @Override
    public Script script(String variant) {
        return InstallKubernetes.installing(variant).then(Script.of(UpgradeKubelet.class));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var programs = inputs.programs();
        var kubelet = List.of(programs.packages().split(" ")).contains(KUBELET);
        var script = kubelet ? script(programs.variant()) : InstallKubernetes.installing(programs.variant());
        var result = context.runJob(script, inputs);
        NodeReadiness.await(context, inputs.node());
        return result;
    }
}
