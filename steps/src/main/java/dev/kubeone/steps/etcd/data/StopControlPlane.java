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

/** Stops the kubelet and the control plane of a host until {@link StartControlPlane}, also across reboots. */
public final class StopControlPlane implements Step<StopControlPlane.Inputs>, ScriptStep {

    public record Inputs(String node, boolean unlessQuorum) {}

    @Override
    public String title() {
        return "stop the control plane";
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
