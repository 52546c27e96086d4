package dev.kubeone.model.manifest.rules;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.schema.Findings;
import java.util.HashSet;
import java.util.List;

/** Intermediate versions of an upgrade must be stable versions of known releases, at most one per release. */
final class ThroughSupportedReleases implements Rule {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

    @Override
    public String sentence() {
        return "`upgrade.through` must list stable versions of supported releases, at most one per release.";
    }

    @Override
    public List<String> fields() {
        return List.of("upgrade.through");
    }

    @Override
    public void check(KubeOneCluster cluster, Findings findings) {
        var seen = new HashSet<String>();
        var through = cluster.upgrade().through();
        for (var n = 0; n < through.size(); n++) {
            var path = "upgrade.through[" + n + "]";
            if (through.get(n).isEmpty()) {
                continue;
            }
            var release = RELEASES.of(through.get(n));
            if (release.isEmpty()) {
                findings.problem(
                        path, "is not a stable version of a supported release", "Supported: " + RELEASES.minors());
            } else if (!seen.add(release.get().minor())) {
                findings.problem(
                        path, "is a second entry for " + release.get().minor(), "List only one version per release");
            }
        }
    }
}
