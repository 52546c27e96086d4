package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.schema.Findings;
import java.util.HashSet;
import java.util.List;

/** Plans, status and history identify a gate by its name. */
final class DistinctGates implements Rule {
    @Override
    public String sentence() {
        return "In `upgrade.gates`, HTTP check names must be unique, and Job names must be unique.";
    }

    @Override
    public List<String> fields() {
        return List.of("upgrade.gates.http[].name", "upgrade.gates.jobs[].name");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        var gates = cluster.upgrade().gates();
        check("http", gates.http().stream().map(UpgradeGates.Http::name).toList(), findings);
        check("jobs", gates.jobs().stream().map(UpgradeGates.Job::name).toList(), findings);
    }

    private static void check(String list, List<String> names, Findings findings) {
        var seen = new HashSet<String>();
        for (var n = 0; n < names.size(); n++) {
            if (!names.get(n).isEmpty() && !seen.add(names.get(n))) {
                findings.problem(
                        "upgrade.gates." + list + "[" + n + "].name", "is already in use", "Choose another name");
            }
        }
    }
}
