package dev.kubeone.manifests.templates;

import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A user-supplied addon. Each subdirectory of the addons directory is one addon, and the top-level files form another.
 * Deeper directories hold addon sources and are ignored.
 *
 * @param files contents by path in the addons directory
 * @param templated whether the files are templates
 */
public record UserAddon(String name, Map<String, String> files, boolean templated) {
    /** The name of the top-level addon in facts and the applied record. */
    public static final String ROOT = "user-addons";

    /**
     * Returns the addons to apply: the subdirectories by name, then the top-level files.
     *
     * @param texts the manifest files in the addons directory, by path
     */
    public static List<UserAddon> of(KubeOneCluster manifest, Map<String, String> texts) {
        return undeleted(manifest.addons(), texts).stream()
                .filter(addon -> !AddonNames.isLeftOut(manifest, addon.name()))
                .toList();
    }

    /** Returns the names of the directories that replace a component that is not enabled. */
    public static List<String> leftOut(KubeOneCluster manifest, Map<String, String> texts) {
        return undeleted(manifest.addons(), texts).stream()
                .map(UserAddon::name)
                .filter(name -> AddonNames.isLeftOut(manifest, name))
                .toList();
    }

    private static List<UserAddon> undeleted(Addons wanted, Map<String, String> texts) {
        if (wanted == null || !wanted.enable()) {
            return List.of();
        }
        var directories = new TreeMap<String, Map<String, String>>();
        var root = new TreeMap<String, String>();
        texts.forEach((path, text) -> {
            var parts = path.split("/");
            if (parts.length == 1) {
                root.put(path, text);
            } else if (parts.length == 2) {
                directories.computeIfAbsent(parts[0], name -> new TreeMap<>()).put(path, text);
            }
        });
        var addons = new ArrayList<UserAddon>();
        directories.forEach((name, files) -> {
            var entry = wanted.addons().stream()
                    .filter(addon -> addon.name().equals(name))
                    .findFirst();
            if (entry.filter(Addons.Addon::delete).isEmpty()) {
                addons.add(new UserAddon(
                        name,
                        files,
                        entry.filter(Addons.Addon::disableTemplating).isEmpty()));
            }
        });
        if (!root.isEmpty()) {
            addons.add(new UserAddon(ROOT, root, true));
        }
        return addons;
    }
}
