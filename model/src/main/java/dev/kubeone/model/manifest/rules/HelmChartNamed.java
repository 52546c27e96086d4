package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** A Helm release must specify the chart to install. */
final class HelmChartNamed implements Rule {
    @Override
    public String sentence() {
        return "A Helm release requires `chart` or `chartURL`.";
    }

    @Override
    public List<String> fields() {
        return List.of("helmReleases[].chart", "helmReleases[].chartURL");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        for (int i = 0; i < cluster.helmReleases().size(); i++) {
            HelmRelease release = cluster.helmReleases().get(i);
            String path = "helmReleases[" + i + "]";
            boolean named = !release.chart().isEmpty() || !release.chartURL().isEmpty();
            if (!named && !findings.unreadWithin(path)) {
                findings.problem(path, "chart or chartURL is missing", "Specify the chart to install");
            }
        }
    }
}
