package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.ClusterStep;
import java.util.List;

/** Plans the steps that make an etcd with a NOSPACE alarm writable again. None of them uses the Kubernetes API. */
public final class FullEtcd {
    private final List<ClusterStep<?>> steps =
            List.of(new CompactEtcd(), new DefragmentEtcd(), new DisarmEtcd(), new CheckEtcdWrites());

    /** Whether etcd has raised NOSPACE and no other alarm. */
    public boolean applies(ClusterView view) {
        return EtcdQuota.exceeded(view);
    }

    /** Returns the steps in the order in which they must run; none unless {@link #applies}. */
    public List<PlannedStep> planned(ClusterView view) {
        return steps.stream().flatMap(step -> step.needed(view).stream()).toList();
    }

    public List<ClusterStep<?>> steps() {
        return steps;
    }
}
