package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** The release name defaults to the chart name, which may be unknown or invalid. */
final class HelmReleaseNamed implements Rule {
    @Override
    public String sentence() {
        return "A Helm release requires `releaseName` if it has a `chartURL` or if its `chart` name is not a"
                + " valid release name.";
    }

    @Override
    public List<String> fields() {
        return List.of("helmReleases[].releaseName", "helmReleases[].chart", "helmReleases[].chartURL");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            String path = "helmReleases[" + i + "]";
            String name = release.releaseName();
            boolean chartIsNone = !name.isEmpty() && !TextCheck.RELEASE_NAME.holds(name);
            boolean nameless = name.isEmpty() && !release.chartURL().isEmpty();
            if ((nameless || chartIsNone) && !findings.unreadWithin(path)) {
                findings.problem(
                        path,
                        "releaseName is missing",
                        nameless
                                ? "The release name cannot be derived from chartURL"
                                : "The chart name is not a valid release name. Use lowercase letters, digits, - and .");
            }
        }
    }
}
