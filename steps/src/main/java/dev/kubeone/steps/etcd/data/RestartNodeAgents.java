package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Restarts the processes on a node that cache the cluster's state, after that state was replaced. */
public final class RestartNodeAgents implements Step<RestartNodeAgents.Inputs>, ScriptStep {

    public record Inputs(String node, boolean controlPlane) {}

    @Override
    public String title() {
        return "restart the kubelet, kube-proxy, DNS and the pod network";
    }

    public Optional<PlannedStep> planned(HostView host) {
        return Need.of(this, host, "their caches may contain objects that no longer exist")
                .inputs(new Inputs(host.nodeName(), host.controlPlane()))
                .timeoutSeconds(900)
                .attempts(3)
                .skippable()
                .mayInterrupt()
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass()).with("etcd/data/stop.sh", "kubelet/kubelet-says.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
