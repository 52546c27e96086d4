package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A values file and inline values in the same item would have no defined precedence. */
final class HelmValuesOnce implements Rule {
    @Override
    public String sentence() {
        return "Each item in a Helm release's `values` can have `valuesFile` or `inline`, but not both.";
    }

    @Override
    public List<String> fields() {
        return List.of("helmReleases[].values[].valuesFile", "helmReleases[].values[].inline");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            List<HelmRelease.HelmValues> values = cluster.helmReleases().get(i).values();
            for (int j = 0; j < values.size(); j++) {
                boolean both = !values.get(j).valuesFile().isEmpty()
                        && !values.get(j).inline().isEmpty();
                if (both) {
                    findings.problem(
                            "helmReleases[" + i + "].values[" + j + "]",
                            "valuesFile and inline are mutually exclusive",
                            "Split them into two items. The later item takes precedence");
                }
            }
        }
    }
}
