package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Weave Net has been unmaintained since 2024, and its last release does not work with current Kubernetes versions. */
final class NoWeaveNet implements Rule {
    @Override
    public String sentence() {
        return "`clusterNetwork.cni.weaveNet` is no longer supported.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.cni.weaveNet");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (cluster.clusterNetwork().cni().weaveNet() != null) {
            findings.problem(
                    "clusterNetwork.cni.weaveNet",
                    "Weave Net is no longer maintained and cannot be installed",
                    "Use cilium or canal, or set external: {} and deploy your own CNI plugin");
        }
    }
}
