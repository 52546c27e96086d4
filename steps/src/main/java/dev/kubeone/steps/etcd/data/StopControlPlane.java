package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Stops the kubelet and the control plane of a host until {@link StartControlPlane}, also across reboots. */
public final class StopControlPlane implements HostStep<StopControlPlane.Inputs>, ScriptStep {

    public record Inputs(String node, boolean unlessQuorum) {}

    @Override
    public String title() {
        return "stop the control plane";
    }

    /** No difference requires this step. Operations plan it with {@link #planned}. */
    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Optional.empty();
    }

    public Optional<PlannedStep> planned(HostView host, boolean unlessQuorum) {
        return Need.of(this, host, "its etcd data is replaced; other pods keep running")
                .inputs(new Inputs(host.nodeName(), unlessQuorum))
                .timeoutSeconds(240)
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/etcd.sh", "etcd/data/stop.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
