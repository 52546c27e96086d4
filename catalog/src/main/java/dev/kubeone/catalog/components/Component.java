package dev.kubeone.catalog.components;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What runs in a cluster beside Kubernetes itself: one folder of the catalog.
 *
 * @param name that of its folder, in plans and in the record of what was applied
 * @param kubeone the name that KubeOne has for it, or the same: manifests and clusters of KubeOne's users have that one
 * @param title what its step does, as a verb phrase
 * @param gives what it gives the cluster, in a few words
 * @param wanted path of the manifest's field that must be true for it, or of the block that must be there; several are
 *     joined by " and ", and "not " before one says that it must not
 * @param after components that are applied before it where they are wanted too
 * @param needs components that are applied before it, and wanted because it is
 * @param reads what its pods read of what the operator gives for the provider; a change of that restarts them
 * @param enforcesNetworkPolicies whether it is a pod network that enforces NetworkPolicy objects
 * @param namespace where it runs
 * @param ready kind and name of what must be available in its namespace for it to be ready: "DaemonSet/flannel"
 * @param images by the names that its templates use
 * @param manifests Go templates by file name, in the order of the files
 * @param upstream the manifest that it is compared with
 */
public record Component(
        String name,
        String kubeone,
        String title,
        String gives,
        String wanted,
        List<String> after,
        List<String> needs,
        List<CloudInput> reads,
        boolean enforcesNetworkPolicies,
        String namespace,
        List<String> ready,
        Map<String, VersionedImage> images,
        Map<String, String> manifests,
        Upstream upstream) {
    public Component {
        after = List.copyOf(after);
        needs = List.copyOf(needs);
        reads = List.copyOf(reads);
        ready = List.copyOf(ready);
        images = Collections.unmodifiableMap(new TreeMap<>(images));
        manifests = Collections.unmodifiableMap(new TreeMap<>(manifests));
    }

    /** Whether an addon of this name in a manifest is this component. */
    public boolean isCalled(String addon) {
        return addon.equals(name) || addon.equals(kubeone);
    }

    /** What {@link #wanted} says, one by one. */
    public List<Condition> conditions() {
        return Condition.all(wanted);
    }

    /**
     * Its images as they are pulled, by the names that its templates use.
     *
     * @param kubernetes version of the cluster
     * @param registry where all images come from instead of their own registries, or ""
     */
    public Map<String, String> images(String kubernetes, String registry) {
        return images.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey,
                        image -> image.getValue().of(kubernetes, registry),
                        (a, b) -> a,
                        TreeMap::new));
    }
}
