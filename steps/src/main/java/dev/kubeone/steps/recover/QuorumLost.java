package dev.kubeone.steps.recover;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Blocks a recovery while etcd has quorum, because it would discard healthy members. */
public final class QuorumLost implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var survivors = Survivors.of(view);
        var from = view.options(RunKind.RecoverOptions.class).from();
        // With members of several clusters and no choice yet, SurvivorKnown reports that instead.
        var ambiguous = from.isEmpty() && survivors.severalClusters();
        var led = survivors.chosen(from).map(survivors::withQuorum).orElse(List.of());
        return led.isEmpty() || ambiguous
                ? List.of()
                : List.of(blocker(
                        "",
                        "etcd has quorum: a leader is known to " + String.join(", ", led),
                        "to repair or replace single members, run: kubeone-client apply"));
    }
}
