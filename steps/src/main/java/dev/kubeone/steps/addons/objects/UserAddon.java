package dev.kubeone.steps.addons.objects;

import dev.kubeone.model.manifest.Addons;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * An addon of the operator's: each folder in the addons folder is one, and the files beside them are another. Deeper folders
 * are none: they hold what an addon is made from.
 *
 * @param files texts by their paths in the addons folder
 * @param templated whether they are templates
 */
record UserAddon(String name, Map<String, String> files, boolean templated) {
    /** Name of the files beside the folders, in the record of what was applied and in facts. */
    static final String ROOT = "user-addons";

    /** The folders in the order of their names, then the files beside them; none that the manifest takes away. */
    static List<UserAddon> of(Addons wanted, Map<String, String> texts) {
        if (wanted == null || !wanted.enable()) {
            return List.of();
        }
        var folders = new TreeMap<String, Map<String, String>>();
        var root = new TreeMap<String, String>();
        texts.forEach((path, text) -> {
            var parts = path.split("/");
            if (parts.length == 1) {
                root.put(path, text);
            } else if (parts.length == 2) {
                folders.computeIfAbsent(parts[0], name -> new TreeMap<>()).put(path, text);
            }
        });
        var addons = new ArrayList<UserAddon>();
        folders.forEach((name, files) -> {
            var said = AddonParameters.named(wanted, name);
            if (said.filter(Addons.Addon::delete).isEmpty()) {
                addons.add(new UserAddon(
                        name,
                        files,
                        said.filter(Addons.Addon::disableTemplating).isEmpty()));
            }
        });
        if (!root.isEmpty()) {
            addons.add(new UserAddon(ROOT, root, true));
        }
        return addons;
    }
}
