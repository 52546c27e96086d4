package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Restarts the processes on a node that cache the cluster's state, after that state was replaced. */
@Does("restart the kubelet, kube-proxy, DNS and the pod network")
@Uses({"etcd/data/stop.sh", "kubelet/kubelet-says.sh"})
public final class RestartNodeAgents implements ScriptStep<RestartNodeAgents.Inputs> {

    public record Inputs(String node, boolean controlPlane) {}

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "their caches may contain objects that no longer exist")
                .inputs(new Inputs(host.nodeName(), host.controlPlane()))
                .timeoutSeconds(900)
                .attempts(3)
                .skippable()
                .mayInterrupt()
                .planned();
    }
}
