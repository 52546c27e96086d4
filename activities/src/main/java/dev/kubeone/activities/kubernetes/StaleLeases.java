package dev.kubeone.activities.kubernetes;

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
 * Nodes whose kubelets give no sign of life, though Kubernetes may still call them Ready. Each renews a lease every ten seconds;
 * those that matter most are asked, too.
 */
final class StaleLeases {
    private static final Duration SILENT = Duration.ofSeconds(20);

    /** What the API server says where it does not reach a kubelet; it says nothing while it believes an old connection. */
    private static final Set<Integer> NOT_REACHED = Set.of(502, 503, 504);

    private final KubernetesClient client;
    private final Map<String, Instant> renewed = new TreeMap<>();
    private final Instant newest;

    /** @param longest those that are silent for longer are left out */
    StaleLeases(KubernetesClient client, Duration longest) {
        this.client = client;
        for (var lease : client.leases().inNamespace("kube-node-lease").list().getItems()) {
            if (lease.getSpec() != null && lease.getSpec().getRenewTime() != null) {
                renewed.put(
                        lease.getMetadata().getName(),
                        lease.getSpec().getRenewTime().toInstant());
            }
        }
        // This machine's clock may be another.
        newest = renewed.values().stream().max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
        renewed.values().removeIf(last -> last.plus(longest).isBefore(newest));
    }

    /** Those that pods of a node could go to, and those that run other pods of its workloads; with their last signs of life. */
    Map<String, Instant> beside(String node) {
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

    /** Kubernetes' own taints tell how a node is, not what it is for. */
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
                .flatMap(namespace -> client.pods().inNamespace(namespace).list().getItems().stream())
                .filter(pod -> pod.getMetadata().getDeletionTimestamp() == null)
                .filter(pod -> owner(pod).filter(owners::contains).isPresent())
                .flatMap(pod -> Stream.ofNullable(pod.getSpec().getNodeName()))
                .filter(name -> !name.equals(node))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** The controller whose pods stand in for each other. */
    private static Optional<String> owner(Pod pod) {
        return Optional.ofNullable(pod.getMetadata().getOwnerReferences()).orElse(List.of()).stream()
                .filter(owner -> Boolean.TRUE.equals(owner.getController()))
                .filter(owner -> !Set.of("DaemonSet", "Node").contains(owner.getKind()))
                .map(OwnerReference::getUid)
                .findFirst();
    }

    /** Whether the API server reaches its kubelet; where that cannot be known, its lease has to do. */
    private boolean answers(String node) {
        try {
            client.raw("/api/v1/nodes/" + node + "/proxy/healthz");
            return true;
        } catch (KubernetesClientException e) {
            return e.getCode() > 0 && !NOT_REACHED.contains(e.getCode());
        }
    }
}
