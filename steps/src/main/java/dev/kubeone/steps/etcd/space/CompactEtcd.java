package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.Optional;

/** Discards the old revisions of a full etcd. The API server's own compaction needs a write, so it fails meanwhile. */
@Does("compact etcd")
public final class CompactEtcd implements ClusterStep<CompactEtcd.Inputs> {

    public record Inputs() {}

    @Override
    public Optional<PlannedStep> needed(ClusterView view) {
        return EtcdQuota.exceeded(view)
                ? Need.of(this, "etcd has exceeded its quota and is read-only (alarm NOSPACE)")
                        .timeoutSeconds(1800)
                        .planned()
                : Optional.empty();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var etcd = EtcdMaintainer.of(context);
        if (!etcd.outOfSpace()) {
            return new StepResult(false, "no NOSPACE alarm", 0);
        }
        return etcd.compact()
                .map(revision -> new StepResult(true, "compacted to revision " + revision, 0))
                .orElseGet(() -> new StepResult(false, "already compacted", 0));
    }
}
