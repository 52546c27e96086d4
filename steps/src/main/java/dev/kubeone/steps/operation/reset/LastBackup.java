package dev.kubeone.steps.operation.reset;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;

/** Backs a cluster up before its reset, and warns if that is impossible. */
final class LastBackup implements Guard {

    static Phase backUp() {
        var backup = new TakeBackup();
        return Phase.of((view, outline) -> outline.stage("Back up the cluster")
                        .lane(PlannedStep.CLUSTER)
                        .add(backup.automatic(view, "the reset deletes its data, CAs and keys")
                                .skippable()
                                .planned()))
                .when(LastBackup::possible);
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return possible(view) || view.controlPlanes().stream().noneMatch(HostView::member)
                ? List.of()
                : List.of("no backup is taken first, because no control plane serves the cluster's data");
    }

    /** The etcd of a control plane whose kubeadm did not finish may be empty. */
    private static boolean possible(ClusterView view) {
        return view.controlPlanes().stream()
                .filter(host ->
                        host.facts().reachable() && host.facts().cluster().complete())
                .anyMatch(host -> host.facts().cluster().apiHealthy()
                        || EtcdCheck.ETCD.of(host).status().isPresent());
    }
}
