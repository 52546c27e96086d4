package dev.kubeone.steps.operation.adopt;

import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.index.ClusterExists;
import dev.kubeone.steps.index.Guards;
import dev.kubeone.steps.losses.LostSettings;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.operation.Completion;
import dev.kubeone.steps.operation.Operation;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.versions.NoDowngrade;
import java.util.List;
import java.util.stream.Stream;

/** Takes ownership of a running cluster that KubeOne or kubeadm created. Restarts nothing and writes no object. */
public final class AdoptOperation implements Operation {
    @Override
    public List<Guard> guards(ClusterView view) {
        var own = Guards.toConfigure(
                new ClusterExists(),
                new NoDowngrade(),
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
    public Sequence sequence() {
        return new AdoptSequence();
    }

    @Override
    public Completion completion(ClusterView view) {
        return Completion.CONVERGED;
    }
}
