package dev.kubeone.model.manifest.rules;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.List;

/** An addon cannot wait for a release that is never installed. */
final class AddonDependenciesExist implements Rule {
    @Override
    public String sentence() {
        return "Each entry in an addon's `dependsOn` must match the `releaseName` of a Helm release in the "
                + "manifest.";
    }

    @Override
    public List<String> fields() {
        return List.of("addons.addons[].dependsOn");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        if (cluster.addons() == null) {
            return;
        }
        var releases =
                cluster.helmReleases().stream().map(HelmRelease::releaseName).toList();
        var addons = cluster.addons().addons();
        for (int i = 0; i < addons.size(); i++) {
            var addon = addons.get(i);
            for (int n = 0; n < addon.dependsOn().size(); n++) {
                var release = addon.dependsOn().get(n);
                if (!addon.delete() && !release.isEmpty() && !releases.contains(release)) {
                    findings.problem(
                            "addons.addons[" + i + "].dependsOn[" + n + "]",
                            "no Helm release has this releaseName",
                            "Add the release to helmReleases, or remove this entry");
                }
            }
        }
    }
}
