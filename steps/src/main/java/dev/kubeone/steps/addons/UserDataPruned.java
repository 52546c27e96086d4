package dev.kubeone.steps.addons;

import dev.kubeone.model.facts.Leftover;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns about each object with user data that pruning keeps or deletes. */
public final class UserDataPruned implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.facts().api().leftovers().stream()
                .filter(leftover -> !leftover.contents().isEmpty() && !ofWantedRelease(view, leftover))
                .map(UserDataPruned::warning)
                .toList();
    }

    /** Only an upgrade shows whether the chart still contains it; the release's step reports that. */
    private static boolean ofWantedRelease(ClusterView view, Leftover leftover) {
        return view.manifest().helmReleases().stream()
                .anyMatch(release -> leftover.owner().equals(release.namespace() + "/" + release.releaseName()));
    }

    private static String warning(Leftover leftover) {
        return leftover.fate() == Leftover.Fate.KEPT
                ? leftover.title() + " is no longer in the manifest, but is kept because it has " + leftover.contents()
                        + " → to delete it with its data, add " + leftover.object() + " to addons.deleteData"
                : leftover.titleWithContents() + " will be deleted, as addons.deleteData allows";
    }
}
