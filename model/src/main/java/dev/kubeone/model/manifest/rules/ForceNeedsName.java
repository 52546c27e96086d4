package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.DrainPolicy.Then;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Deleting pods regardless of their PodDisruptionBudgets must be attributed to a person. */
final class ForceNeedsName implements Rule {
    @Override
    public String sentence() {
        return "`drain.then: force` requires `drain.forcedBy`.";
    }

    @Override
    public List<String> fields() {
        return List.of("drain.then", "drain.forcedBy");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        var drain = cluster.drain();
        if (drain.then() == Then.force && drain.forcedBy().isBlank() && !findings.unread("drain.forcedBy")) {
            findings.problem(
                    "drain.then", "requires forcedBy", "Set drain.forcedBy to the name of the responsible person");
        }
    }
}
