package dev.kubeone.steps.etcd.data;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.scripts.Uses;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.ScriptStep;
import java.util.Optional;

/** Deletes old copies of etcd's data, and checks the space for the new ones before anything stops. */
@Does("prune old etcd data and check the disk space")
@Uses("etcd/data/kept.sh")
public final class PruneKeptData implements ScriptStep<PruneKeptData.Inputs> {
    public record Inputs(String work, String kept, long snapshotBytes, boolean survivor) {}

    public Optional<PlannedStep> beforeRestore(HostView host, Replacement replacement, long snapshotBytes) {
        return planned(host, replacement, snapshotBytes, false);
    }

    public Optional<PlannedStep> beforeRecovery(HostView host, Replacement replacement) {
        return planned(host, replacement, 0, true);
    }

    public Optional<PlannedStep> beforeRetirement(HostView host, Replacement replacement) {
        return planned(host, replacement, 0, false);
    }

    private Optional<PlannedStep> planned(
            HostView host, Replacement replacement, long snapshotBytes, boolean survivor) {
        return Need.of(this, host, "of the earlier copies in /var/lib/etcd-kept, the newest two stay")
                .inputs(new Inputs(replacement.work(), replacement.kept(), snapshotBytes, survivor))
                .timeoutSeconds(300)
                .attempts(3)
                .skippable()
                .planned();
    }
}
