package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.manifests.templates.AddonNames;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.addons.objects.AddonDirectory;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that each addon in the manifest is a user-supplied directory or a built-in component of this version, and that
 * no installed addon is pruned only because its directory is ignored.
 */
public final class AddonsExist implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var addons = view.manifest().addons();
        if (addons == null || !addons.enable()) {
            return List.of();
        }
        var leftOut = AddonDirectory.leftOut(view.manifest(), view.bundle());
        return Stream.of(missing(view, leftOut), builtIn(view), installed(view, leftOut))
                .flatMap(Function.identity())
                .toList();
    }

    private Stream<Blocker> missing(ClusterView view, List<String> leftOut) {
        var directories = Stream.concat(view.components().stream().map(ObjectSet::name), leftOut.stream())
                .collect(Collectors.toSet());
        return AddonNames.unknown(view.manifest().addons(), directories).stream()
                .map(unknown -> blocker(
                        "",
                        unknown.why(),
                        unknown.hint().substring(0, 1).toLowerCase(Locale.ROOT)
                                + unknown.hint().substring(1)));
    }

    private Stream<Blocker> builtIn(ClusterView view) {
        return view.manifest().addons().addons().stream()
                .filter(addon -> !addon.delete() && !addon.dependsOn().isEmpty())
                .map(Addons.Addon::name)
                .filter(name -> ComponentCatalog.bundled().called(name).isPresent()
                        && view.components().stream()
                                .noneMatch(set -> set.own() && set.name().equals(name)))
                .map(name -> blocker(
                        "",
                        "addon " + name + " has dependsOn, but built-in components are deployed before Helm releases",
                        "remove dependsOn from this addon"));
    }

    /** Earlier versions installed every directory, and one of them may be the pod network. */
    private Stream<Blocker> installed(ClusterView view, List<String> leftOut) {
        return leftOut.stream()
                .filter(view.facts().api().components()::contains)
                .map(name -> blocker(
                        "",
                        "addon " + name + " is installed, but its directory replaces a component that is not enabled",
                        "to keep it, rename the directory; to remove it, list it in addons.addons with delete: true"));
    }
}
