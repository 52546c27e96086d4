package dev.kubeone.steps.versions;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Blocks a run that needs a release that can be installed, if the cluster or its manifest has an older one. */
public final class UpgradeFirst implements Guard {
    private static final KubernetesReleases RELEASES = KubernetesReleases.bundled();

    /** Whether the manifest names a release that can only be upgraded. */
    public static boolean inManifest(ClusterView view) {
        return RELEASES.isUpgradeOnly(view.version());
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var needs = "this run needs Kubernetes " + RELEASES.minors().get(0) + " or later, but ";
        var running = RunningComponent.apiServers(view).stream()
                .map(server -> server.version().toString())
                .filter(RELEASES::isUpgradeOnly)
                .findFirst();
        var upgrade = "run kubeone-client start-upgrade -m FILE";
        if (inManifest(view)) {
            return List.of(blocker(
                    "",
                    needs + "the manifest specifies " + view.version(),
                    "set versions.kubernetes to a supported version, such as " + RELEASES.defaultVersion()
                            + (running.isPresent() ? ", then " + upgrade : "")));
        }
        return running.map(version -> blocker("", needs + "the cluster runs " + version, "first " + upgrade)).stream()
                .toList();
    }
}
