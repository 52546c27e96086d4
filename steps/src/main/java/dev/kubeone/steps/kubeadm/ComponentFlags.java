package dev.kubeone.steps.kubeadm;

import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.apiserver.ApiServerFeatures;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The static pod flags that the manifest implies for each control plane component. Observers report these flags and any
 * that the manifest set previously.
 */
public final class ComponentFlags {
    public static final String API_SERVER = "kube-apiserver";

    public static final String CONTROLLER_MANAGER = "kube-controller-manager";
    public static final String SCHEDULER = "kube-scheduler";
    public static final String ETCD = "etcd";
    /** Separates the values of a repeated flag. */
    public static final String THEN = ", then ";

    public static final List<String> PARTS = List.of(API_SERVER, CONTROLLER_MANAGER, SCHEDULER, ETCD);

    /** kubeadm's defaults for commonly customized flags. */
    private static final Map<String, Map<String, String>> USUAL = Map.of(
            API_SERVER,
            Map.of(ListFlags.ENABLED_PLUGINS, ComponentArguments.NODE_RESTRICTION),
            CONTROLLER_MANAGER,
            Map.of(
                    "bind-address",
                    "127.0.0.1",
                    "controllers",
                    "*,bootstrapsigner,tokencleaner",
                    "leader-elect",
                    "true"),
            SCHEDULER,
            Map.of("bind-address", "127.0.0.1", "leader-elect", "true"));

    /** The flag of etcd that, set to {@link #EXISTING}, makes a member without data exit instead of founding a cluster. */
    public static final String CLUSTER_STATE = "initial-cluster-state";

    public static final String EXISTING = "existing";

    private ComponentFlags() {}

    /** Whether the host's etcd member is known to lack {@link #CLUSTER_STATE}. */
    public static boolean etcdCouldFoundCluster(ComponentFacts seen) {
        var flags = seen.flags().get(ETCD);
        return flags != null && seen.versions().containsKey(ETCD) && !EXISTING.equals(flags.get(CLUSTER_STATE));
    }

    /** Returns what an observer reports on an up-to-date host, by component. */
    public static Map<String, Map<String, String>> wanted(ClusterView view, HostView host) {
        return PARTS.stream().collect(Collectors.toMap(part -> part, part -> {
            var flags = wanted(view.manifest(), part);
            flags.put(PodPatches.ANNOTATION, PodPatches.annotation(view, host, part));
            flags.remove(PodPatches.ANNOTATION, "");
            return flags;
        }));
    }

    /** Returns the desired flags of a component by name. */
    public static Map<String, String> wanted(KubeOneCluster manifest, String part) {
        var flags = named(new ComponentArguments(manifest).of(part));
        USUAL.getOrDefault(part, Map.of()).forEach(flags::putIfAbsent);
        return flags;
    }

    private static Map<String, String> named(List<Map<String, String>> arguments) {
        return arguments.stream()
                .collect(Collectors.toMap(
                        argument -> argument.get("name"),
                        argument -> argument.get("value"),
                        (first, last) -> first + THEN + last,
                        TreeMap::new));
    }

    /** Returns patterns for the names of the flags that are observed. */
    public static List<String> observed(KubeOneCluster manifest, String part) {
        var features = part.equals(API_SERVER)
                ? Stream.concat(
                                Stream.of("admission-control-", "enable-admission-"),
                                ApiServerFeatures.ALL.stream().flatMap(feature -> feature.flagPrefixes().stream()))
                        .map(prefix -> prefix + "[^=\\n]*")
                : part.equals(ETCD)
                        ? Stream.of("cipher-suites", "auto-compaction-[^=\\n]*", "quota-backend-bytes")
                        : Stream.<String>empty();
        return Stream.concat(features, wanted(manifest, part).keySet().stream().map(Pattern::quote))
                .distinct()
                .toList();
    }

    /** Compares the observed flags and other settings of a component with the manifest. */
    public static List<Difference> differences(String part, Map<String, String> seen, ClusterView view, HostView host) {
        var others = PodPatches.differences(
                part, seen.getOrDefault(PodPatches.ANNOTATION, ""), PodPatches.annotation(view, host, part));
        return Stream.concat(differences(part, seen, view.manifest()).stream(), others.stream())
                .toList();
    }

    /** Compares the observed flags of a component with the manifest. */
    static List<Difference> differences(String part, Map<String, String> seen, KubeOneCluster manifest) {
        var wanted = wanted(manifest, part);
        var usual = USUAL.getOrDefault(part, Map.of());
        var names = new TreeSet<>(wanted.keySet());
        names.addAll(seen.keySet());
        names.remove(PodPatches.ANNOTATION);
        var differences = new ArrayList<Difference>();
        for (var name : names) {
            var is = seen.get(name);
            var should = wanted.get(name);
            // Some kubeadm releases omit flags that have the component's default value.
            if (!Objects.equals(is, should) && !(is == null && Objects.equals(should, usual.get(name)))) {
                differences.add(ListFlags.change(part, name, Objects.toString(is, ""), Objects.toString(should, ""))
                        .orElseGet(() -> Difference.of(part + "'s flag " + name, shown(is), shown(should))));
            }
        }
        return differences;
    }

    private static String shown(@Nullable String value) {
        return value == null || value.isEmpty() ? "unset" : value;
    }
}
