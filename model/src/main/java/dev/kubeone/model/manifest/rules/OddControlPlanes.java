package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Warns about an even number of etcd members, which tolerates no more failures than one member fewer. */
final class OddControlPlanes implements Rule {
    @Override
    public String sentence() {
        return "The number of control planes should be odd (warning).";
    }

    @Override
    public List<String> fields() {
        return List.of("controlPlane.hosts");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        int hosts = cluster.controlPlane().hosts().size();
        if (hosts > 0 && hosts % 2 == 0) {
            int survived = hosts / 2 - 1;
            findings.warning(
                    "controlPlane.hosts",
                    hosts + " control planes tolerate the loss of " + survived + ", the same as " + (hosts - 1)
                            + "; use an odd number");
        }
    }
}
