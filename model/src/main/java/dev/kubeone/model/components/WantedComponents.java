package dev.kubeone.model.components;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.components.CloudInput;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.Addons.Addon;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * Determines which catalog components a manifest enables, whether by a boolean field, by the presence of a block, or by
 * name. Dependencies are included.
 */
public final class WantedComponents {

    /** The condition of components that are enabled only through the addons list. */
    public static final String BY_NAME = "addons.addons[].name";

    private WantedComponents() {}

    /** Returns the enabled components in catalog order, excluding those that the manifest marks for deletion. */
    public static List<Component> of(KubeOneCluster manifest) {
        JsonNode tree = Json.MAPPER.valueToTree(manifest);
        var all = ComponentCatalog.bundled().components().stream()
                .filter(component -> named(manifest, component).noneMatch(Addon::delete))
                .toList();
        var wanted = new LinkedHashSet<String>();
        // Dependencies precede their dependents, so iterate in reverse.
        for (var n = all.size() - 1; n >= 0; n--) {
            var component = all.get(n);
            if (wanted.contains(component.name()) || isWanted(manifest, tree, component)) {
                wanted.add(component.name());
                wanted.addAll(component.needs());
            }
        }
        return all.stream()
                .filter(component -> wanted.contains(component.name()))
                .toList();
    }

    /** Whether a component or a user-managed controller in the cluster authenticates to the cloud provider. */
    public static boolean useCredentials(KubeOneCluster manifest) {
        return manifest.cloudProvider().external()
                || of(manifest).stream().anyMatch(component -> component.reads().contains(CloudInput.credentials));
    }

    private static boolean isWanted(KubeOneCluster manifest, JsonNode tree, Component component) {
        return component.wanted().equals(BY_NAME)
                ? named(manifest, component).findAny().isPresent()
                : component.conditions().stream()
                        .allMatch(condition -> isThere(tree, condition.field()) == condition.holds());
    }

    private static Stream<Addon> named(KubeOneCluster manifest, Component component) {
        return manifest.addons() == null || !manifest.addons().enable()
                ? Stream.of()
                : manifest.addons().addons().stream().filter(addon -> component.isCalled(addon.name()));
    }

    private static boolean isThere(JsonNode tree, String path) {
        var value = tree;
        for (var name : path.split("\\.")) {
            value = value.path(name);
        }
        return value.asBoolean() || value.isObject();
    }
}
