package dev.kubeone.catalog.components;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A cluster component other than Kubernetes itself, defined by one catalog directory.
 *
 * @param name the directory name, also used in plans and in the last-applied record
 * @param kubeone the name that KubeOne uses, which appears in existing manifests and clusters; defaults to {@code name}
 * @param title the title of its step, as a verb phrase
 * @param gives a short description of what it provides
 * @param wanted the path of a manifest field that must be true or a block that must be present. Conditions are joined
 *     with " and " and negated with "not "
 * @param after components that are applied first if they are also enabled
 * @param needs dependencies, which are enabled automatically and applied first
 * @param reads the provider inputs that its pods read; changing one restarts the pods
 * @param enforcesNetworkPolicies whether it is a pod network that enforces NetworkPolicy objects
 * @param amd64Flags the flags of /proc/cpuinfo that its images need on every amd64 host
 * @param ready workloads in its namespace that must be available for it to be ready, such as "DaemonSet/flannel"
 * @param images keyed by the names that its templates use
 * @param manifests Go templates, sorted by file name
 * @param upstream the upstream manifest that it is compared with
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
        List<String> amd64Flags,
        String namespace,
        List<String> ready,
        Map<String, VersionedImage> images,
        Map<String, String> manifests,
        Upstream upstream) {
    public Component {
        after = List.copyOf(after);
        needs = List.copyOf(needs);
        reads = List.copyOf(reads);
        amd64Flags = List.copyOf(amd64Flags);
        ready = List.copyOf(ready);
        images = Collections.unmodifiableMap(new TreeMap<>(images));
        manifests = Collections.unmodifiableMap(new TreeMap<>(manifests));
    }

    /** Whether an addon name in a manifest refers to this component. */
    public boolean isCalled(String addon) {
        return addon.equals(name) || addon.equals(kubeone);
    }

    /** The individual conditions in {@link #wanted}. */
    public List<ComponentCondition> conditions() {
        return ComponentCondition.all(wanted);
    }

    /**
     * Returns the resolved image references, keyed by the names that the templates use.
     *
     * @param kubernetes the cluster version
     * @param registry a registry that overrides the upstream registries, or ""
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
