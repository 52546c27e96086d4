package dev.kubeone.steps.packages;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostScript;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.NodeReadiness;
import dev.kubeone.steps.step.NodeVersion;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Optional;

/**
 * Restores a node's kubelet, kubeadm and kubectl to the cluster's version if they were changed. Pods keep running while
 * the kubelet restarts. A running kubelet of another minor release is replaced as in an upgrade, on a drained node.
 */
@Does("restore Kubernetes binaries to the cluster version")
public final class RestorePackages implements HostScript<RestorePackages.Inputs> {
    private static final String KUBELET = "kubelet";

    /** @param endsStaticPods present if the restored kubelet restarts the control plane's pods */
    public record Inputs(KubernetesPrograms programs, String node, Optional<Boolean> endsStaticPods) {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        var moved = NodeVersion.programs(host.facts().software(), view.version());
        if (moved.isEmpty()) {
            return Optional.empty();
        }
        var programs = moved.stream().map(Difference::path).toList();
        return Need.of(this, host, moved)
                .inputs(new Inputs(
                        KubernetesPrograms.of(view, host, view.version(), String.join(" ", programs)),
                        host.nodeName(),
                        drainReason(view, host)
                                .filter(any -> host.controlPlane())
                                .map(any -> true)))
                .timeoutSeconds(900)
                .skippable()
                .mayInterrupt(programs.contains(KUBELET))
                .planned();
    }

    @Override
    public Optional<String> drainReason(ClusterView view, HostView host) {
        return !host.facts().software().kubelet().equals(view.version()) && UpgradeKubelet.changesMinor(view, host)
                ? Optional.of("its kubelet will be replaced by one of another minor release")
                : Optional.empty();
    }

    /** Includes the script that restarts a running kubelet. */
    @Override
    public Script script(String variant) {
        return new UpgradeKubelet().script(variant);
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
