package dev.kubeone.manifests.loading;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.manifests.templates.AddonNames;
import dev.kubeone.model.components.DnsCache;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.Addons.Addon;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An addon or built-in component and its desired state.
 *
 * @param source "component" for a built-in component, or the path of the addon directory
 * @param version the tag of its first image, or ""
 * @param state {@code install}, {@code inactive}, {@code delete}, or {@code unknown} for a name that matches nothing
 * @param why the field or directory that determines the state
 */
public record ListedAddon(String name, String source, String version, String state, String why) {

    private static final String INSTALL = "install";
    private static final String INACTIVE = "inactive";
    private static final String DELETE = "delete";
    private static final String OF_PRODUCT = "component";
    private static final String BY_NAME = "addons.addons[].delete";

    /** Lists user addons, then built-in components, each sorted by name. */
    public static List<ListedAddon> of(ManifestFile file) {
        var manifest = file.manifest();
        var addons = manifest.addons();
        var deleted =
                addons.addons().stream().filter(Addon::delete).map(Addon::name).collect(Collectors.toSet());
        var directories = addons.path().isEmpty() ? Set.<String>of() : AddonsBundle.directories(Path.of(addons.path()));
        var wanted = WantedComponents.of(manifest);
        var own = directories.stream().map(name -> {
            var source = addons.path() + "/" + name;
            if (!addons.enable()) {
                return new ListedAddon(name, source, "", INACTIVE, "addons.enable is false");
            }
            if (deleted.contains(name)) {
                return new ListedAddon(name, source, "", DELETE, BY_NAME);
            }
            return AddonNames.isLeftOut(manifest, name)
                    ? new ListedAddon(name, source, "", INACTIVE, "replaces a component that is not enabled")
                    : new ListedAddon(name, source, "", INSTALL, "found in addons.path");
        });
        var ofProduct = ComponentCatalog.bundled().components().stream().map(component -> {
            var name = component.name();
            var version = version(component, manifest.versions().kubernetes());
            if (addons.enable()
                    && directories.stream()
                            .anyMatch(directory ->
                                    component.isCalled(directory) && !AddonNames.isLeftOut(manifest, directory))) {
                return new ListedAddon(name, OF_PRODUCT, version, INACTIVE, "replaced by your addon");
            }
            if (name.equals(DnsCache.COMPONENT) && wanted.contains(component) && DnsCache.isOnlyKept(manifest)) {
                return new ListedAddon(name, OF_PRODUCT, version, INACTIVE, "kept only if the cluster has it");
            }
            return deleted.stream().anyMatch(component::isCalled)
                    ? new ListedAddon(name, OF_PRODUCT, version, DELETE, BY_NAME)
                    : new ListedAddon(
                            name,
                            OF_PRODUCT,
                            version,
                            wanted.contains(component) ? INSTALL : INACTIVE,
                            why(component, wanted, addons));
        });
        var unknown = AddonNames.unknown(addons, directories).stream()
                .map(each -> new ListedAddon(each.name(), "", "", "unknown", each.why()));
        return Stream.concat(Stream.concat(own, ofProduct), unknown).toList();
    }

    private static String why(Component component, List<Component> wanted, Addons addons) {
        var named = addons.addons().stream().map(Addon::name).anyMatch(component::isCalled);
        return wanted.stream()
                .filter(other -> !named && other.needs().contains(component.name()))
                .findFirst()
                .map(other -> "needed by " + other.name())
                .orElse(component.wanted());
    }

    private static String version(Component component, String kubernetes) {
        return component.images(kubernetes, "").values().stream()
                .findFirst()
                .map(image -> image.substring(image.lastIndexOf(':') + 1))
                .orElse("");
    }
}
