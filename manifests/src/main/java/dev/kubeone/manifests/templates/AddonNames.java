package dev.kubeone.manifests.templates;

import dev.kubeone.catalog.components.Component;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.manifests.schema.Suggestions;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Relates the names of addons to the built-in components and to KubeOne's embedded addons. */
public final class AddonNames {
    /** KubeOne's addons that have no component here, and what to use instead. */
    private static final Map<String, String> OF_KUBEONE = Map.of(
            "cni-weavenet", "Use another pod network",
            "ccm-equinixmetal", "Copy its directory from KubeOne into addons.path",
            "ccm-packet", "Use a copy of ccm-equinixmetal");

    /** Addons of earlier KubeOne releases, and what to use instead. */
    private static final Map<String, String> FORMER = Map.of(
            "calico-vxlan",
                    "Copy its directory from that release into addons.path, or install Calico as a Helm release",
            "csi-vsphere-ks", "Remove the entry to use csi-vsphere");

    /** The pod networks whose names here are ordinary addon names in KubeOne. */
    private static final Set<String> NETWORKS = Set.of("canal", "cilium", "flannel");

    private AddonNames() {}

    /** Whether a directory of this name replaces a component that the manifest does not enable. */
    public static boolean isLeftOut(KubeOneCluster manifest, String name) {
        var provider = manifest.cloudProvider();
        return switch (name) {
            case "cni-weavenet", "ccm-packet", "csi-vsphere-ks" -> true;
            case "ccm-equinixmetal" -> provider.equinixmetal() == null || !provider.external();
            default ->
                ComponentCatalog.bundled()
                        .called(name)
                        .filter(component -> isOnlyReplacement(manifest, component, name))
                        .filter(component -> !isEnabled(manifest, component))
                        .isPresent();
        };
    }

    /** Optional addons are enabled by their directory, and so is a pod network that the manifest leaves to the user. */
    private static boolean isOnlyReplacement(KubeOneCluster manifest, Component component, String name) {
        if (NETWORKS.contains(name)) {
            return manifest.clusterNetwork().cni().external() == null;
        }
        return !component.wanted().equals(WantedComponents.BY_NAME)
                || Set.of("cluster-autoscaler", "csi-external-snapshotter").contains(name);
    }

    /** KubeOne installs the snapshotter with every driver, including those that do not need it. */
    private static boolean isEnabled(KubeOneCluster manifest, Component component) {
        return WantedComponents.of(manifest).contains(component)
                || (component.name().equals("csi-external-snapshotter")
                        && hasDriver(manifest)
                        && !manifest.cloudProvider().disableBundledCSIDrivers());
    }

    /** Whether a storage driver exists for the provider, even if the manifest disables it. */
    static boolean hasDriver(KubeOneCluster manifest) {
        return !Set.of("", "none", "equinixmetal")
                .contains(manifest.cloudProvider().name());
    }

    /** An entry of {@code addons.addons} that names nothing. */
    public record Unknown(int index, String name, String why, String hint) {}

    /** @param directories the names of the user's addons */
    public static List<Unknown> unknown(Addons addons, Set<String> directories) {
        if (addons.addons().isEmpty()) {
            return List.of();
        }
        var known = new TreeSet<>(directories);
        ComponentCatalog.bundled().components().forEach(each -> known.addAll(List.of(each.name(), each.kubeone())));
        return IntStream.range(0, addons.enable() ? addons.addons().size() : 0)
                .filter(n -> !addons.addons().get(n).delete())
                .filter(n -> !known.contains(addons.addons().get(n).name()))
                .mapToObj(n -> unknown(n, addons.addons().get(n).name(), known))
                .toList();
    }

    private static Unknown unknown(int index, String name, Set<String> known) {
        var why = "addon " + name + " is neither a directory in addons.path nor a built-in component of this version";
        if (FORMER.containsKey(name)) {
            return new Unknown(index, name, why + "; KubeOne once had this addon and removed it", FORMER.get(name));
        }
        if (OF_KUBEONE.containsKey(name)) {
            return new Unknown(index, name, why + "; only KubeOne has it", OF_KUBEONE.get(name));
        }
        return new Unknown(
                index,
                name,
                why,
                Suggestions.to(name, known)
                        .map(Suggestions::didYouMean)
                        .orElse("Create the directory, or remove the entry from addons.addons"));
    }
}
