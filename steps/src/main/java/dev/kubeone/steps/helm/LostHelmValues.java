package dev.kubeone.steps.helm;

import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Loss;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Stream;

/**
 * Blocks the upgrade of a Helm release that would discard values that another tool deployed.
 *
 * @param upgrades whether the run upgrades the releases that differ
 */
public record LostHelmValues(boolean upgrades) implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return losing(view)
                .filter(release -> blocks(view))
                .map(release -> blocker("", why(view, release), keep(release) + "; " + Loss.settings.advice()))
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return losing(view)
                .filter(release -> !blocks(view))
                .map(release -> why(view, release) + "; " + keep(release))
                .toList();
    }

    private boolean blocks(ClusterView view) {
        return upgrades && !view.accepts(Loss.settings);
    }

    private static Stream<HelmRelease> losing(ClusterView view) {
        var releases = view.manifest().helmReleases();
        return new ApplyHelmRelease()
                .outdated(view, n -> !lost(view, releases.get(n)).isEmpty())
                .mapToObj(releases::get);
    }

    private static List<String> lost(ClusterView view, HelmRelease release) {
        return view.facts().api().lostValues().getOrDefault(UnmanagedValues.key(release), List.of());
    }

    private static String why(ClusterView view, HelmRelease release) {
        return "the upgrade of Helm release " + UnmanagedValues.key(release)
                + " removes values that the manifest lacks: " + String.join(", ", lost(view, release));
    }

    private static String keep(HelmRelease release) {
        return "to keep them, add them to its values from: helm get values -n " + release.namespace() + " "
                + release.releaseName();
    }
}
