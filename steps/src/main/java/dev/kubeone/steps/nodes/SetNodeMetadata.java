package dev.kubeone.steps.nodes;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.UnlistedNodes;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.ManagedTaints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.HostStep;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.StepContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Sets a node's labels, annotations and taints from the manifest. */
@Does("set labels, annotations and taints")
public final class SetNodeMetadata implements HostStep<SetNodeMetadata.Inputs> {
    public record Inputs(
            String node, Map<String, String> labels, Map<String, String> annotations, List<Taint> taints) {}

    /** The labels that kubeadm sets on control plane nodes. */
    private static final List<String> KUBEADM_LABELS =
            List.of("node-role.kubernetes.io/control-plane", "node.kubernetes.io/exclude-from-external-load-balancers");

    /** These annotations list the keys that came from the manifest, so that exactly those are removed with their entries. */
    private static final String OWN_LABELS = "kubeone.io/labels";

    private static final String OWN_ANNOTATIONS = "kubeone.io/annotations";

    @Override
    public Optional<PlannedStep> needed(ClusterView view, HostView host) {
        // A Node that could not be observed may still exist.
        if (host.member() && host.node() == null && !host.nodeMissing(view)) {
            return Optional.empty();
        }
        var differences = differences(host);
        return differences.isEmpty() ? Optional.empty() : planned(host, differences, labels(host));
    }

    /** For a Node that an earlier step of the run replaces. */
    public Optional<PlannedStep> planned(HostView host, String reason, boolean newNode) {
        return planned(host, List.of(Difference.because(reason)), labels(host, newNode));
    }

    private Optional<PlannedStep> planned(HostView host, List<Difference> differences, Map<String, String> labels) {
        return Need.of(this, host, differences)
                .inputs(new Inputs(
                        host.nodeName(),
                        labels,
                        annotations(host),
                        host.config().taints()))
                .timeoutSeconds(180)
                .attempts(5)
                .skippable()
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        try (var api = context.api()) {
            var changed =
                    api.nodes().setMetadata(inputs.node(), inputs.labels(), inputs.annotations(), inputs.taints());
            return new StepResult(changed, changed ? "node updated" : "up to date", 0);
        }
    }

    private static List<Difference> differences(HostView host) {
        var config = host.config();
        if (host.node() == null || !host.member()) {
            // kubeadm sets the taints of a new node and the control plane role when the node joins.
            if (host.member()) {
                return List.of(Difference.because("the node is registered again"));
            }
            return config.labels().isEmpty()
                            && config.annotations().isEmpty()
                            && annotations(host).keySet().stream().allMatch(key -> key.endsWith("-"))
                    ? List.of()
                    : List.of(Difference.because("the node is new"));
        }
        return Stream.of(
                        differing("label", labels(host), host.node().labels()),
                        differing("annotation", annotations(host), host.node().annotations()),
                        taintsDiffer(host.node(), config.taints()))
                .flatMap(found -> found)
                .toList();
    }

    /**
     * Returns the manifest's labels. A control plane node that lost its role label because its Node was deleted regains
     * kubeadm's labels. If only the exclusion label is missing, it is not restored, because users remove it to let load
     * balancers use the node.
     */
    private static Map<String, String> labels(HostView host) {
        return labels(
                host, host.node() == null || !host.member() || !host.node().controlPlane());
    }

    /** Returns the labels that this step sets. */
    public static Map<String, String> labels(HostView host, boolean newNode) {
        var all = withRemovals(host, host.config().labels(), OWN_LABELS);
        if (host.controlPlane() && newNode) {
            KUBEADM_LABELS.stream()
                    .filter(label -> !all.containsKey(label + "-"))
                    .forEach(label -> all.putIfAbsent(label, ""));
        }
        return all;
    }

    /**
     * Returns the manifest's annotations, the records of what the manifest manages, and the pinned SSH host key, which is needed to
     * remove the host later.
     */
    private static Map<String, String> annotations(HostView host) {
        var config = host.config();
        var all = withRemovals(host, config.annotations(), OWN_ANNOTATIONS);
        if (!config.sshHostPublicKey().isBlank()) {
            all.putIfAbsent(
                    UnlistedNodes.SSH_HOST_KEY, config.sshHostPublicKey().strip());
        }
        var taints = ManagedTaints.record(config.taints());
        all.put(ManagedTaints.ANNOTATION + (taints.isEmpty() ? "-" : ""), taints);
        Map.of(OWN_LABELS, config.labels(), OWN_ANNOTATIONS, config.annotations())
                .forEach((name, entries) -> {
                    var keys = entries.keySet().stream()
                            .filter(key -> !key.endsWith("-") && !KUBEADM_LABELS.contains(key))
                            .sorted()
                            .collect(Collectors.joining(","));
                    if (!keys.isEmpty()) {
                        all.put(name, keys);
                    } else if (!recorded(host, name).isEmpty()) {
                        all.put(name + "-", "");
                    }
                });
        return all;
    }

    private static Map<String, String> withRemovals(HostView host, Map<String, String> wanted, String record) {
        var all = new TreeMap<>(wanted);
        recorded(host, record).stream().filter(key -> !wanted.containsKey(key)).forEach(key -> all.put(key + "-", ""));
        return all;
    }

    private static List<String> recorded(HostView host, String record) {
        var node = host.node();
        var keys = node == null ? "" : node.annotations().getOrDefault(record, "");
        return keys.isEmpty() ? List.of() : List.of(keys.split(","));
    }

    private static Stream<Difference> differing(String what, Map<String, String> wanted, Map<String, String> seen) {
        return wanted.entrySet().stream().flatMap(entry -> {
            var key = entry.getKey();
            if (key.endsWith("-")) {
                var name = key.substring(0, key.length() - 1);
                return seen.containsKey(name) ? Stream.of(Difference.unwanted(what + " " + name)) : Stream.empty();
            }
            return entry.getValue().equals(seen.get(key))
                    ? Stream.empty()
                    : Stream.of(
                            entry.getValue().isEmpty() && !seen.containsKey(key)
                                    ? Difference.missing(what + " " + key)
                                    : Difference.of(
                                            what + " " + key,
                                            seen.getOrDefault(key, Difference.ABSENT)
                                                    .replace("\n", "\\n"),
                                            entry.getValue().replace("\n", "\\n")));
        });
    }

    private static Stream<Difference> taintsDiffer(NodeFacts node, List<Taint> wanted) {
        var should = byIdentity(new ManagedTaints(node.annotations()).merged(node.taints(), wanted));
        var is = byIdentity(node.taints());
        var names = new TreeSet<>(should.keySet());
        names.addAll(is.keySet());
        return names.stream()
                .map(name -> Difference.of(
                        "taint " + name,
                        is.getOrDefault(name, Difference.ABSENT),
                        should.getOrDefault(name, Difference.ABSENT)))
                .filter(taint -> !taint.is().equals(taint.should()))
                .map(taint -> taint.is().equals(Difference.ABSENT) ? Difference.missing(taint.path()) : taint);
    }

    /** Returns the taint values by key and effect. */
    private static Map<String, String> byIdentity(List<Taint> taints) {
        return taints.stream().collect(Collectors.toMap(ManagedTaints::identity, Taint::value, (one, other) -> one));
    }
}
