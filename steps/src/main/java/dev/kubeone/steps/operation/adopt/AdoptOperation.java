package dev.kubeone.steps.operation.adopt;

import dev.kubeone.steps.adoption.InheritSettings;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.adoption.RecordOwnership;
import dev.kubeone.steps.backup.TakeBackup;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Phase;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.versions.VersionGuards;
import java.util.List;
import java.util.stream.Stream;

/** Takes ownership of a running cluster that KubeOne or kubeadm created. Restarts nothing and writes no object. */
public final class AdoptOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var own = Guards.toConfigure(
                new ClusterExists(),
                new VersionGuards.NoDowngrade(),
                EtcdCheck.ETCD.alarm(),
                new LostSettings(LostSettings.Extent.NOTHING));
        return Stream.concat(Guards.allHostsObserved(), own.stream()).toList();
    }

    @Override
    public boolean acceptsForeignCluster(ClusterView view) {
        return true;
    }

    @Override
    public Quarantine quarantine(ClusterView view) {
        return Quarantine.ofUnreachable(view);
    }

    @Override
    public boolean acceptsOldRelease(ClusterView view) {
        return true;
    }

    @Override
    public Phase phases() {
        return adoptHosts();
    }

    /** One marked control plane makes the cluster usable, so no host is marked before all have recorded their configuration. */
    public static Phase adoptHosts() {
        var backup = new TakeBackup();
        var settings = new InheritSettings();
        var ownership = new RecordOwnership();
        return Phase.of((view, outline) -> {
            if (Ownership.isForeign(view)) {
                outline.stage("Back up the cluster")
                        .lane("cluster")
                        .add(backup.beforeChange(view, "keeps the state before the adoption"));
            }
            var hosts = Ownership.unmarked(view);
            outline.stage("Record the existing configuration").eachHost(view, hosts, List.of(settings));
            outline.stage("Record ownership").eachHost(view, hosts, List.of(ownership));
        });
    }
}
