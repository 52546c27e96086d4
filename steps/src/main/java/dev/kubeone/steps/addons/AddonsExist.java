package dev.kubeone.steps.addons;

import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.manifest.Addons.Addon;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.addons.objects.ObjectSet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that each addon in the manifest is a user-supplied directory or a built-in component of this version. */
public final class AddonsExist implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var addons = view.manifest().addons();
        if (addons == null || !addons.enable() || addons.addons().isEmpty()) {
            return List.of();
        }
        var folders = view.components().stream().map(ObjectSet::name).collect(Collectors.toSet());
        var missing = addons.addons().stream()
                .filter(addon -> !addon.delete())
                .map(Addon::name)
                .filter(name -> !folders.contains(name)
                        && ComponentCatalog.bundled().called(name).isEmpty())
                .map(name -> blocker(
                        "",
                        "addon " + name
                                + " is neither a directory in addons.path nor a built-in component of this version",
                        "create the directory, or remove the entry from addons.addons"));
        var builtIn = addons.addons().stream()
                .filter(addon -> !addon.delete() && !addon.dependsOn().isEmpty())
                .map(Addon::name)
                .filter(name -> ComponentCatalog.bundled().called(name).isPresent()
                        && view.components().stream()
                                .noneMatch(set -> set.own() && set.name().equals(name)))
                .map(name -> blocker(
                        "",
                        "addon " + name + " has dependsOn, but built-in components are deployed before Helm releases",
                        "remove dependsOn from this addon"));
        return Stream.concat(missing, builtIn).toList();
    }
}
