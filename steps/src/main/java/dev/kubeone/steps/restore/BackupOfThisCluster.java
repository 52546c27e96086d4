package dev.kubeone.steps.restore;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** Blocks a restore onto nodes of another cluster. A reinstalled cluster has the same name, but another CA. */
public final class BackupOfThisCluster implements Guard {

    private static final String NEXT =
            "choose a backup of this cluster that was taken with its current CA; to replace the cluster with a full backup, run kubeone-client start-reset first";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return RestorePoint.of(view).map(point -> blockers(view, point)).orElse(List.of());
    }

    private List<Blocker> blockers(ClusterView view, RestorePoint point) {
        var backup = point.backup();
        var prefix = "backup " + backup.name() + " belongs to another cluster: ";
        if (point.lacksCa()) {
            return List.of(blocker("", prefix + "it does not contain the CA of the control planes", NEXT));
        }
        var others = view.hosts().stream()
                .filter(host -> backup.full()
                        && host.member()
                        && !host.facts().cluster().caHash().equals(backup.caHash()))
                .map(HostView::name)
                .toList();
        return others.isEmpty()
                ? List.of()
                : List.of(blocker("", prefix + "its CA differs from that on " + String.join(", ", others), NEXT));
    }
}
