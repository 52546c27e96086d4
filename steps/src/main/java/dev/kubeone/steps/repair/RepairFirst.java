package dev.kubeone.steps.repair;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Blocks a run that joins hosts, but does not repair, while a host needs a repair. */
public final class RepairFirst implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var repair = new Repair(view);
        return view.servingHosts().stream()
                .flatMap(host -> repair.problem(host).map(problem -> blocker(host.name(), problem)).stream())
                .toList();
    }
}
