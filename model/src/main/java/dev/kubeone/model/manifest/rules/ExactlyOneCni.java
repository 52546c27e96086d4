package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** Nodes do not become Ready without a CNI plugin, so an ambiguous choice is an error. */
final class ExactlyOneCni implements Rule {
    private static final String PATH = "clusterNetwork.cni";

    @Override
    public String sentence() {
        return "`clusterNetwork.cni` must specify exactly one CNI plugin.";
    }

    @Override
    public List<String> fields() {
        return List.of("clusterNetwork.cni");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        List<String> named = cluster.clusterNetwork().cni().named();
        if (named.isEmpty() && !findings.unreadWithin(PATH)) {
            findings.problem(
                    PATH,
                    "exactly one CNI plugin must be set",
                    "To deploy your own plugin as an addon, set external: {}");
        }
        for (String other : named.subList(Math.min(1, named.size()), named.size())) {
            findings.problem(PATH + "." + other, "cannot be combined with " + named.get(0), "Set only one CNI plugin");
        }
    }
}
