package dev.kubeone.steps.operation.adopt;

import dev.kubeone.steps.adoption.InheritSettings;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.adoption.RecordOwnership;
import dev.kubeone.steps.etcd.SnapshotEtcd;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.Sequence;
import dev.kubeone.steps.operation.SequenceSteps;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Step;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adopts the nodes that are not marked yet. One marked control plane makes the cluster usable for other operations, so
 * no host is marked before all have recorded their configuration.
 */
public final class AdoptSequence implements Sequence {
    private final SequenceSteps own = new SequenceSteps();
    private final SnapshotEtcd snapshot = own.add(new SnapshotEtcd());
    private final InheritSettings settings = own.add(new InheritSettings());
    private final RecordOwnership ownership = own.add(new RecordOwnership());

    @Override
    public Stream<Step<?>> steps() {
        return own.stream();
    }

    @Override
    public Outline outline(ClusterView view) {
        var outline = new OutlineBuilder(view);
        adopt(view, outline);
        return outline.outline();
    }

    public void adopt(ClusterView view, OutlineBuilder outline) {
        if (Ownership.isForeign(view)) {
            outline.stage("Back up etcd")
                    .lane("cluster")
                    .planned(snapshot.planned(view, "keeps the state before the adoption"))
                    .end()
                    .end();
        }
        var hosts = Ownership.unmarked(view);
        outline.stage("Record the existing configuration")
                .eachHost(hosts, List.of(settings))
                .end();
        outline.stage("Record ownership").eachHost(hosts, List.of(ownership)).end();
    }
}
