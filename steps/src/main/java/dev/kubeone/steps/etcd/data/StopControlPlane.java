package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Stops the kubelet and the control plane of a host until {@link StartControlPlane}, also across reboots. */
@Does("stop the control plane")
@Uses({"etcd/etcd.sh", "etcd/data/stop.sh"})
public final class StopControlPlane implements ScriptStep<StopControlPlane.Inputs> {

    public record Inputs(String node, boolean unlessQuorum) {}

    public Optional<PlannedStep> planned(HostView host, boolean unlessQuorum) {
        return Need.of(this, host, "its etcd data is replaced; other pods keep running")
                .inputs(new Inputs(host.nodeName(), unlessQuorum))
                .timeoutSeconds(240)
                .mayInterrupt()
                .planned();
    }
}
