package dev.kubeone.model.manifest;

import java.util.List;
import java.util.Map;

/**
 * Kubernetes manifests to apply to the cluster.
 *
 * @param enable false disables all addons
 * @param globalParams template parameters for all addons; an addon's parameters take precedence
 * @param path the directory of user-provided manifests, relative to the manifest file, or ""
 * @param addons the listed addons, either built-in or from the directory
 * @param deleteData objects that pruning may delete although they contain user data
 */
public record Addons(
        Boolean enable, Map<String, String> globalParams, String path, List<Addon> addons, List<String> deleteData) {
    public Addons {
        // Manifests in histories of older versions have only a path.
        enable = enable == null || enable;
        globalParams = globalParams == null ? Map.of() : Sorted.copyOf(globalParams);
        path = path == null ? "" : path;
        addons = addons == null ? List.of() : List.copyOf(addons);
        deleteData = deleteData == null ? List.of() : List.copyOf(deleteData);
    }

    /** Returns addons that consist only of the manifests in a directory. */
    public static Addons ofFolder(String path) {
        return new Addons(true, Map.of(), path, List.of(), List.of());
    }

    /**
     * An addon listed in the manifest.
     *
     * @param params template parameters
     * @param disableTemplating whether to apply its files without rendering them
     * @param delete whether to remove it from the cluster
     * @param dependsOn the Helm releases to deploy before it
     */
    public record Addon(
            String name,
            Map<String, String> params,
            boolean disableTemplating,
            boolean delete,
            List<String> dependsOn) {
        public Addon {
            params = params == null ? Map.of() : Sorted.copyOf(params);
            dependsOn = dependsOn == null ? List.of() : List.copyOf(dependsOn);
        }
    }
}
