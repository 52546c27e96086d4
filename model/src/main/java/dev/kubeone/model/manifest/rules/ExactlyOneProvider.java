package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The provider must be set explicitly. */
final class ExactlyOneProvider implements Rule {
    private static final String PATH = "cloudProvider";

    @Override
    public String sentence() {
        return "`cloudProvider` must specify exactly one provider.";
    }

    @Override
    public List<String> fields() {
        return List.of("cloudProvider");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        List<String> named = cluster.cloudProvider().named();
        if (named.isEmpty() && !findings.unreadWithin(PATH)) {
            findings.problem(
                    PATH, "exactly one provider must be set", "For hosts without a cloud provider, set none: {}");
        }
        for (String other : named.subList(Math.min(1, named.size()), named.size())) {
            findings.problem(PATH + "." + other, "cannot be combined with " + named.get(0), "Set only one provider");
        }
    }
}
