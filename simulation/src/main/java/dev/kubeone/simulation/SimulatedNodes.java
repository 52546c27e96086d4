package dev.kubeone.simulation;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.simulation.SimulatedApiState.NodeSettings;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.kubernetes.ManagedTaints;
import dev.kubeone.steps.kubernetes.Nodes;
import dev.kubeone.steps.kubernetes.ServingCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The Node objects of a simulated cluster. */
record SimulatedNodes(SimulatedApiStore store) implements Nodes {
    @Override
    public boolean setMetadata(
            String node, Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints) {
        var member = store.cluster()
                .node(node)
                .orElseThrow(() ->
                        SimulatedApiStore.refused("set labels of node " + node, "nodes \"" + node + "\" not found"));
        var before = store.cluster().settings(member, store.record());
        var after = new NodeSettings(
                merged(before.labels(), labels),
                merged(before.annotations(), annotations),
                taints == null
                        ? before.taints()
                        : new ManagedTaints(before.annotations()).merged(before.taints(), taints));
        store.change(record -> record.withNodes(SimulatedApiStore.with(record.nodes(), node, after)));
        return !after.equals(before);
    }

    /** A host that was reset has no node. */
    @Override
    public boolean remove(String node) {
        var there = store.cluster().node(node).isPresent();
        store.change(record -> record.withNodes(SimulatedApiStore.without(record.nodes(), node)));
        return there;
    }

    @Override
    public Set<String> names() {
        return store.cluster().facts().nodes().stream().map(NodeFacts::name).collect(Collectors.toSet());
    }

    /** Node leases are not simulated. */
    @Override
    public Map<String, Instant> silentBeside(String node, Duration longest) {
        return Map.of();
    }

    @Override
    public Optional<String> whyNotReady(String node) {
        return store.cluster().facts().nodes().stream()
                        .anyMatch(each -> each.name().equals(node) && each.ready())
                ? Optional.empty()
                : Optional.of("the node is not Ready");
    }

    /** Watches are not simulated, so the caller polls. */
    @Override
    public Optional<NodeFacts> watch(String node, Predicate<NodeFacts> condition, Duration limit) {
        return store.cluster().facts().nodes().stream()
                .filter(each -> each.name().equals(node))
                .findFirst();
    }

    /** Serving certificates are not simulated. */
    @Override
    public ServingCertificate approveServing(String node, Set<String> names) {
        return store.cluster().node(node).isPresent()
                ? ServingCertificate.APPROVED_BEFORE
                : ServingCertificate.NOT_ASKED;
    }

    @Override
    public Cordon cordon(String node, String drain) {
        var before = annotations(node);
        var cordons = new SimulatedCordons(store);
        var cordon = cordons.cordon(node, drain, before);
        var notes = new TreeMap<>(Map.of(Cordon.DRAINING, drain + " " + cordon.since()));
        if (cordon.ours()) {
            notes.put(Cordon.CORDONED, before.getOrDefault(Cordon.CORDONED, drain));
        }
        setMetadata(node, Map.of(), notes, null);
        // Write the annotation first, so that the cordon is attributed to kubeone even if the worker dies in between.
        cordons.close(node);
        return cordon;
    }

    @Override
    public boolean uncordon(String node) {
        var opened = new SimulatedCordons(store).open(node, annotations(node));
        setMetadata(node, Map.of(), Map.of(Cordon.DRAINING + "-", "", Cordon.CORDONED + "-", ""), null);
        return opened;
    }

    @Override
    public void forgetDrain(String node) {
        setMetadata(node, Map.of(), Map.of(Cordon.DRAINING + "-", ""), null);
    }

    private Map<String, String> annotations(String node) {
        return store.cluster()
                .node(node)
                .map(member -> store.cluster().settings(member, store.record()).annotations())
                .orElse(Map.of());
    }

    private static Map<String, String> merged(Map<String, String> seen, Map<String, String> wanted) {
        var merged = new TreeMap<>(seen);
        wanted.forEach((key, value) -> {
            if (key.endsWith("-")) {
                merged.remove(key.substring(0, key.length() - 1));
            } else {
                merged.put(key, value);
            }
        });
        return merged;
    }
}
