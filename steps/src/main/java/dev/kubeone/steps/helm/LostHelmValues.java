package dev.kubeone.steps.helm;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns if an upgrade of a Helm release discards values that another tool deployed. */
public final class LostHelmValues implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        var releases = view.manifest().helmReleases();
        var lost = view.facts().api().lostValues();
        return new ApplyHelmRelease()
                .outdated(view, n -> lost.containsKey(UnmanagedValues.key(releases.get(n))))
                .mapToObj(releases::get)
                .map(release -> warning(release, lost.getOrDefault(UnmanagedValues.key(release), List.of())))
                .toList();
    }

    private static String warning(HelmRelease release, List<String> keys) {
        return "the upgrade of Helm release " + UnmanagedValues.key(release)
                + " removes values that the manifest lacks: "
                + String.join(", ", keys) + "; to keep them, add them to its values from: helm get values -n "
                + release.namespace() + " " + release.releaseName();
    }
}
