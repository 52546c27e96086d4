package dev.kubeone.steps.restore;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.etcd.data.ExpectedData;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Deletes the pods of the nodes that {@link RemoveLostNodes} deleted, before new hosts reuse their names. */
@Does("delete the pods of lost hosts")
@Uses({
    "etcd/etcd.sh",
    "etcd/data/stop.sh",
    "etcd/data/expected.sh",
    "kubelet/static-pods.sh",
    "kubernetes/config-maps.sh"
})
public final class RemoveLostPods implements ScriptStep<RemoveLostPods.Inputs> {

    public record Inputs(String work, long generation, ExpectedData expected, Optional<String> kubeProxy) {}

    public Optional<PlannedStep> planned(HostView host, RestorePoint point, ExpectedData expected) {
        var replacement = point.replacement();
        return Need.of(this, host, "their controllers recreate them on the new hosts")
                .inputs(new Inputs(
                        replacement.work(),
                        replacement.generation(),
                        expected,
                        point.objects().map(SnapshotObjects::kubeProxy)))
                .timeoutSeconds(900)
                .planned();
    }
}
