package dev.kubeone.steps.snapshots;

import java.io.OutputStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a restore must know about the objects in a snapshot. It contains no secrets. Text is "" if its object is absent or
 * encrypted.
 *
 * @param clusterUid the UID of the namespace kube-system
 * @param cas the CAs that pods trust, in PEM
 * @param kubeProxy kube-proxy's configuration
 * @param grants the objects of {@link #GRANTS}, as keys without the prefix /registry/
 * @param encryptionKeys the keys that values need, such as "secretbox:kubeone-1"
 * @param plainSecrets whether a Secret is not encrypted
 * @param images those of the pods, and of the templates from which controllers create pods
 */
public record SnapshotObjects(
        String clusterUid,
        String cas,
        String kubeProxy,
        List<Node> nodes,
        List<String> grants,
        Set<String> encryptionKeys,
        boolean plainSecrets,
        Set<String> images) {
    /** The resources whose deletion can revoke access. */
    public static final List<String> GRANTS =
            List.of("clusterrolebindings", "rolebindings", "secrets", "serviceaccounts");

    private static final String NAMESPACE = "namespaces/kube-system";
    private static final String CAS = "configmaps/kube-system/kube-root-ca.crt";
    private static final String PROXY = "configmaps/kube-system/kube-proxy";
    private static final String NODES = "minions/";

    /** By resource, the field numbers that lead to a PodSpec. */
    private static final Map<String, List<Integer>> POD_SPECS = Map.of(
            "pods", List.of(2),
            "deployments", List.of(2, 3, 2),
            "statefulsets", List.of(2, 3, 2),
            "daemonsets", List.of(2, 2, 2),
            "jobs", List.of(2, 6, 2),
            "cronjobs", List.of(2, 5, 2, 6, 2));

    /** @param maybeMachine whether machine-controller or Cluster API has marked it, or it is encrypted */
    public record Node(String name, Map<String, String> labels, boolean maybeMachine) {}

    private record Revision(String key, String encryptionKey, String text, Optional<Node> node, List<String> images) {}

    /** Returns empty if the snapshot has an unknown format. */
    public static Optional<SnapshotObjects> read(Consumer<OutputStream> snapshot) {
        return CurrentObjects.read(snapshot, SnapshotObjects::revision).map(SnapshotObjects::of);
    }

    private static Optional<Revision> revision(String key, StoredObject object) {
        var found =
                new Revision(key, object.encryptionKey(), text(key, object), node(key, object), images(key, object));
        var relevant = !found.encryptionKey().isEmpty()
                || found.node().isPresent()
                || !found.images().isEmpty()
                || key.equals(NAMESPACE)
                || key.startsWith("configmaps/")
                || isGrant(key);
        return relevant ? Optional.of(found) : Optional.empty();
    }

    private static String text(String key, StoredObject object) {
        return switch (key) {
            case NAMESPACE -> object.uid();
            case CAS -> object.data("ca.crt");
            case PROXY -> object.data("config.conf");
            default -> "";
        };
    }

    private static Optional<Node> node(String key, StoredObject object) {
        if (!key.startsWith(NODES)) {
            return Optional.empty();
        }
        var labels = object.labels();
        var marked = labels.containsKey("machine-controller/owned-by")
                || object.annotations().containsKey("cluster.x-k8s.io/machine");
        return Optional.of(new Node(key.substring(NODES.length()), labels, marked || !object.readable()));
    }

    private static List<String> images(String key, StoredObject object) {
        var path = POD_SPECS.get(resource(key));
        if (path == null) {
            return List.of();
        }
        var spec = object.object();
        for (var field : path) {
            spec = spec.field(field);
        }
        // The containers and the init containers.
        return Stream.concat(spec.repeated(2).stream(), spec.repeated(20).stream())
                .map(container -> container.field(2).text())
                .toList();
    }

    private static boolean isGrant(String key) {
        return GRANTS.contains(resource(key));
    }

    private static String resource(String key) {
        return key.substring(0, Math.max(0, key.indexOf('/')));
    }

    private static SnapshotObjects of(Map<String, Revision> latest) {
        var all = latest.values();
        UnaryOperator<String> text =
                key -> Optional.ofNullable(latest.get(key)).map(Revision::text).orElse("");
        return new SnapshotObjects(
                text.apply(NAMESPACE),
                text.apply(CAS),
                text.apply(PROXY),
                all.stream().flatMap(each -> each.node().stream()).toList(),
                latest.keySet().stream().filter(SnapshotObjects::isGrant).toList(),
                all.stream()
                        .map(Revision::encryptionKey)
                        .filter(key -> !key.isEmpty())
                        .collect(Collectors.toCollection(TreeSet::new)),
                all.stream()
                        .anyMatch(each -> each.key().startsWith("secrets/")
                                && each.encryptionKey().isEmpty()),
                all.stream().flatMap(each -> each.images().stream()).collect(Collectors.toCollection(TreeSet::new)));
    }
}
