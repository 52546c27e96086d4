package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Helm identifies a release by its name and namespace. */
final class DistinctHelmReleases implements Rule {
    @Override
    public String sentence() {
        return "The `releaseName` of a Helm release must be unique within its `namespace`.";
    }

    @Override
    public List<String> fields() {
        return List.of("helmReleases[].releaseName", "helmReleases[].namespace");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        Map<String, Integer> seen = new HashMap<>();
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            boolean known =
                    !release.releaseName().isEmpty() && !release.namespace().isEmpty();
            Integer first = known ? seen.putIfAbsent(release.namespace() + "/" + release.releaseName(), i) : null;
            if (first != null) {
                findings.problem(
                        "helmReleases[" + i + "]",
                        "is the same release as helmReleases[" + first + "]",
                        "Choose another releaseName");
            }
        }
    }
}
