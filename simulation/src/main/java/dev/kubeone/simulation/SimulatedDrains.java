package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.Budget.Requirement;
import dev.kubeone.steps.kubernetes.pods.Drains;
import dev.kubeone.steps.kubernetes.pods.Eviction;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Simulates pods and evictions. Each worker node has two pods of one Deployment and one DaemonSet pod. */
record SimulatedDrains(SimulatedApiStore store) implements Drains {
    private static final Duration TIME_TO_END = Duration.ofSeconds(3);
    private static final int PODS = 2;
    private static final String NAMESPACE = "shop";
    private static final String APP = "app";

    @Override
    public List<NodePod> podsOn(String node) {
        var now = store.nowMs();
        var gone = store.drains().gone();
        var own = store.cluster()
                .node(node)
                .filter(member -> !member.model().controlPlane())
                .map(member -> IntStream.rangeClosed(1, PODS).mapToObj(number -> "web-" + number))
                .orElseGet(Stream::empty);
        return Stream.concat(own, Stream.of("agent"))
                .filter(name -> gone.getOrDefault(uid(node, name), Long.MAX_VALUE) > now)
                .map(name -> pod(node, name, gone.get(uid(node, name))))
                .toList();
    }

    private static NodePod pod(String node, String name, @Nullable Long goneBy) {
        var agent = name.equals("agent");
        return new NodePod(
                NAMESPACE,
                name + "-" + node,
                uid(node, name),
                agent ? Map.of() : Map.of(APP, "web"),
                agent ? "DaemonSet agent" : "Deployment web",
                agent ? "DaemonSet" : "ReplicaSet",
                false,
                false,
                false,
                true,
                goneBy == null ? null : Instant.ofEpochMilli(goneBy));
    }

    @Override
    public List<Budget> budgets() {
        var selector = List.of(new Requirement(APP, "In", Set.of("web")));
        return heldElsewhere()
                ? List.of()
                : List.of(new Budget(
                        NAMESPACE, "web", "maxUnavailable 1", selector, 1, PODS, PODS - 1, PODS, null, false));
    }

    /** Simulated pods are always healthy. */
    @Override
    public Optional<String> whyUnhealthy(Budget budget) {
        return Optional.empty();
    }

    /** Whether a budget that is known only by name blocks evictions. */
    private boolean heldElsewhere() {
        return store.cluster().members().stream()
                .map(member -> member.host().faults())
                .anyMatch(faults -> faults.podsHeld() && !faults.podsHeldBy().isEmpty());
    }

    @Override
    public Eviction evict(NodePod pod) {
        var node = pod.uid().substring(0, pod.uid().indexOf('/'));
        var faults = store.cluster().node(node).map(member -> member.host().faults());
        if (faults.filter(Faults::podsHeld).isPresent()) {
            return Eviction.refused(refusal(faults.get().podsHeldBy()));
        }
        delete(pod, false);
        return Eviction.GRANTED;
    }

    private static String refusal(String budget) {
        return budget.isEmpty()
                ? "The disruption budget web needs " + PODS + " healthy pods and has " + PODS
                        + " currently (an injected fault)"
                : "the disruption budget " + budget + " allows no disruption (assumed in the simulation)";
    }

    @Override
    public void delete(NodePod pod, boolean atOnce) {
        var gone = store.endMs(TIME_TO_END);
        store.changeDrains(record -> record.leaving(pod.uid(), gone));
    }

    private static String uid(String node, String name) {
        return node + "/" + name;
    }

    /** Simulated pods have no controller to report on. */
    @Override
    public void warnOwners(String node, List<NodePod> pods, String why) {}

    /** Simulated pods have no volumes. */
    @Override
    public Map<String, List<String>> localVolumes() {
        return Map.of();
    }

    /** Watches are not simulated, so the caller polls. */
    @Override
    public void watch(NodePod pod, Duration limit) {}
}
