package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.Pages;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Taint;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds nodes whose kubelets are unresponsive, although Kubernetes may still report them as Ready. Each kubelet renews
 * its Lease every ten seconds. The most relevant kubelets are also probed directly.
 */
public final class StaleLeases {
    private static final Duration SILENT = Duration.ofSeconds(20);

    /**
     * The status codes for an unreachable kubelet. The API server does not respond at all while it uses a stale
     * connection.
     */
    private static final Set<Integer> NOT_REACHED = Set.of(502, 503, 504);

    private final KubernetesClient client;
    private final Map<String, Instant> renewed = new TreeMap<>();
    private final Instant newest;

    /** @param longest nodes that have been unresponsive for longer than this are ignored */
    public StaleLeases(KubernetesClient client, Duration longest) {
        this.client = client;
        for (var lease : client.leases().inNamespace("kube-node-lease").list().getItems()) {
            if (lease.getSpec() != null && lease.getSpec().getRenewTime() != null) {
                renewed.put(
                        lease.getMetadata().getName(),
                        lease.getSpec().getRenewTime().toInstant());
            }
        }
        // Compare with the newest Lease, because the local clock may be skewed.
        newest = renewed.values().stream().max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        renewed.values().removeIf(last -> last.plus(longest).isBefore(newest));
    }

    /**
     * Returns the unresponsive nodes, with their last renewal times, that could receive this node's pods or that run
     * other pods of its workloads.
     */
    public Map<String, Instant> beside(String node) {
        var silent = new TreeMap<>(renewed);
        silent.values().removeIf(last -> last.plus(SILENT).isAfter(newest));
        silent.keySet().removeIf(name -> !takesPods(name));
        for (var other : withPodsOfTheSame(node)) {
            if (renewed.containsKey(other) && !answers(other)) {
                silent.put(other, renewed.get(other));
            }
        }
        silent.remove(node);
        return silent;
    }

    private boolean takesPods(String name) {
        Node node = client.nodes().withName(name).get();
        return node != null
                && !Boolean.TRUE.equals(node.getSpec().getUnschedulable())
                && node.getSpec().getTaints().stream().noneMatch(StaleLeases::keepsPodsAway);
    }

    /** Built-in taints describe a node's condition, not its purpose, and are ignored. */
    private static boolean keepsPodsAway(Taint taint) {
        return taint.getEffect().equals("NoSchedule") && !taint.getKey().startsWith("node.kubernetes.io/");
    }

    private Set<String> withPodsOfTheSame(String node) {
        var here = client.pods()
                .inAnyNamespace()
                .withField("spec.nodeName", node)
                .list()
                .getItems();
        var owners = here.stream().flatMap(pod -> owner(pod).stream()).collect(Collectors.toSet());
        return here.stream()
                .filter(pod -> owner(pod).isPresent())
                .map(pod -> pod.getMetadata().getNamespace())
                .distinct()
                .flatMap(namespace -> Pages.of(client.pods().inNamespace(namespace)))
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> owner(pod).filter(owners::contains).isPresent())
                .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
                .filter(name -> !name.equals(node))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Returns the pod's controller, if its pods are interchangeable replicas. */
    private static Optional<String> owner(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getOwnerReferences()).orElse(List.of()).stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .filter(owner -> !Set.of("DaemonSet", "Node").contains(owner.getKind()))
                .map(OwnerReference::getUid)
                .findFirst();
    }

    /** Returns whether the API server can reach the kubelet. If that cannot be determined, only the Lease is used. */
    private boolean answers(String node) {
        try {
            client.raw("/api/v1/nodes/" + node + "/proxy/healthz");
            return true;
        } catch (KubernetesClientException e) {
            return e.getCode() > 0 && !NOT_REACHED.contains(e.getCode());
        }
    }
}
