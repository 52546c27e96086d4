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

/** Starts a stopped control plane and waits until it serves. All members must be started in parallel. */
public final class StartControlPlane implements Step<StartControlPlane.Inputs>, ScriptStep {

    public record Inputs(String work, ExpectedData expected) {}

    @Override
    public String title() {
        return "start the control plane";
    }

    public Optional<PlannedStep> planned(HostView host, Replacement replacement, ExpectedData expected) {
        return Need.of(this, host, "the API server and the controllers start with empty caches")
                .inputs(new Inputs(replacement.work(), expected))
                .timeoutSeconds(1200)
                .attempts(3)
                .planned();
    }

    @Override
    public Script script(String variant) {
        return Script.of(getClass())
                .with(
                        "etcd/etcd.sh",
                        "etcd/data/alarms.sh",
                        "etcd/data/stop.sh",
                        "etcd/data/expected.sh",
                        "controlplane/health.sh",
                        "kubelet/static-pods.sh");
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        return context.runJob(script(""), inputs);
    }
}
