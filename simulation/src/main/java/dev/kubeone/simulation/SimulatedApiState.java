package dev.kubeone.simulation;

import dev.kubeone.model.manifest.Taint;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * The API state of a simulated cluster.
 *
 * @param applied the last applied digest, by addon
 * @param objects object digests, by kind, namespace and name
 * @param deployments creation times, by namespace and name
 * @param podNetworkSinceMs when a pod network was applied, or 0
 * @param nodes labels, annotations and taints, by node
 * @param tokens expiry times of join tokens, by digest
 * @param probes probe pods, by node
 * @param sets object keys, by set
 * @param releases input digests of Helm releases, by namespace and name
 */
record SimulatedApiState(
        Map<String, String> applied,
        Map<String, String> objects,
        Map<String, Long> deployments,
        long podNetworkSinceMs,
        Map<String, NodeSettings> nodes,
        Map<String, Long> tokens,
        Map<String, Probe> probes,
        Map<String, List<String>> sets,
        Map<String, String> releases) {
    static final SimulatedApiState EMPTY =
            new SimulatedApiState(Map.of(), Map.of(), Map.of(), 0, Map.of(), Map.of(), Map.of(), Map.of(), Map.of());

    SimulatedApiState {
        applied = Map.copyOf(applied);
        objects = Map.copyOf(objects);
        deployments = Map.copyOf(deployments);
        nodes = Map.copyOf(nodes);
        tokens = Map.copyOf(tokens);
        probes = Map.copyOf(probes);
        sets = Map.copyOf(sets == null ? Map.of() : sets);
        releases = Map.copyOf(releases == null ? Map.of() : releases);
    }

    record NodeSettings(Map<String, String> labels, Map<String, String> annotations, List<Taint> taints) {
        NodeSettings {
            labels = Map.copyOf(labels);
            annotations = Map.copyOf(annotations);
            taints = List.copyOf(taints);
        }
    }

    record Probe(String uid, long sinceMs) {}

    SimulatedApiState withApplied(Map<String, String> changed) {
        return new SimulatedApiState(
                changed, objects, deployments, podNetworkSinceMs, nodes, tokens, probes, sets, releases);
    }

    SimulatedApiState withObjects(Map<String, String> changed, Map<String, Long> made, long podNetwork) {
        return new SimulatedApiState(applied, changed, made, podNetwork, nodes, tokens, probes, sets, releases);
    }

    SimulatedApiState withNodes(Map<String, NodeSettings> changed) {
        return new SimulatedApiState(
                applied, objects, deployments, podNetworkSinceMs, changed, tokens, probes, sets, releases);
    }

    SimulatedApiState withTokens(Map<String, Long> changed) {
        return new SimulatedApiState(
                applied, objects, deployments, podNetworkSinceMs, nodes, changed, probes, sets, releases);
    }

    SimulatedApiState withProbes(Map<String, Probe> changed) {
        return new SimulatedApiState(
                applied, objects, deployments, podNetworkSinceMs, nodes, tokens, changed, sets, releases);
    }

    SimulatedApiState withSets(Map<String, List<String>> changed) {
        return new SimulatedApiState(
                applied, objects, deployments, podNetworkSinceMs, nodes, tokens, probes, changed, releases);
    }

    SimulatedApiState withReleases(Map<String, String> changed) {
        return new SimulatedApiState(
                applied, objects, deployments, podNetworkSinceMs, nodes, tokens, probes, sets, changed);
    }

    static SimulatedApiState read(StateDirectory directory, String cluster) {
        return directory
                .reread(directory.cluster(cluster).resolve("cluster.json"), SimulatedApiState.class)
                .orElse(EMPTY);
    }

    static void change(StateDirectory directory, String cluster, UnaryOperator<SimulatedApiState> change) {
        var home = directory.cluster(cluster);
        new DirectoryLock(home).locked(() -> {
            var before = read(directory, cluster);
            var after = change.apply(before);
            if (!after.equals(before)) {
                StateDirectory.write(home.resolve("cluster.json"), after);
            }
            return after;
        });
    }
}
