package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Starts a stopped control plane and waits until it serves. All members must be started in parallel. */
@Does("start the control plane")
@Uses({
    "etcd/etcd.sh",
    "etcd/data/alarms.sh",
    "etcd/data/stop.sh",
    "etcd/data/expected.sh",
    "controlplane/health.sh",
    "kubelet/static-pods.sh"
})
public final class StartControlPlane implements ScriptStep<StartControlPlane.Inputs> {

    public record Inputs(String work, ExpectedData expected) {}

    public Optional<PlannedStep> planned(HostView host, Replacement replacement, ExpectedData expected) {
        return Need.of(this, host, "the API server and the controllers start with empty caches")
                .inputs(new Inputs(replacement.work(), expected))
                .timeoutSeconds(1200)
                .attempts(3)
                .planned();
    }
}
