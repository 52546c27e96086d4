package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.NodeSet;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** An even number of etcd members tolerates no more failures than one member fewer. */
final class OddNodeSets implements Rule {
    private static final String PATH = "controlPlane.nodeSets";

    @Override
    public String sentence() {
        return "The total number of machines in `controlPlane.nodeSets` must be odd.";
    }

    @Override
    public List<String> fields() {
        return List.of("controlPlane.nodeSets", "controlPlane.nodeSets[].replicas");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        int machines = cluster.controlPlane().nodeSets().stream()
                .mapToInt(NodeSet::replicas)
                .sum();
        if (machines > 0 && machines % 2 == 0 && !findings.unreadWithin(PATH)) {
            findings.problem(
                    PATH, "the number of control plane machines must be odd, got " + machines, "Use 1, 3 or 5");
        }
    }
}
