package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A cluster requires at least one control plane machine. */
final class AtLeastOneControlPlane implements Rule {
    private static final String PATH = "controlPlane.hosts";

    @Override
    public String sentence() {
        return "`controlPlane` must have either hosts or node sets, but not both.";
    }

    @Override
    public List<String> fields() {
        return List.of("controlPlane.hosts", "controlPlane.nodeSets");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        boolean hosts = !cluster.controlPlane().hosts().isEmpty();
        boolean sets = !cluster.controlPlane().nodeSets().isEmpty();
        if (!hosts && !sets && !findings.unreadWithin("controlPlane")) {
            findings.problem(PATH, "at least one control plane host is required", "");
        }
        if (hosts && sets) {
            findings.problem(
                    "controlPlane.nodeSets",
                    "cannot be combined with controlPlane.hosts",
                    "Set either hosts or nodeSets");
        }
    }
}
