package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Watches;
import dev.kubeone.activities.kubernetes.pods.PodReading;
import dev.kubeone.steps.kubernetes.pods.Budget;
import dev.kubeone.steps.kubernetes.pods.Drains;
import dev.kubeone.steps.kubernetes.pods.Eviction;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Implements {@link Drains} with the Fabric8 client. */
public record Fabric8Drains(ApiCalls api) implements Drains {
    @Override
    public List<NodePod> podsOn(String node) {
        return api.call("list the pods of node " + node, client -> new PodReading(client).podsOn(node));
    }

    @Override
    public Map<String, List<NodePod>> podsOn(List<String> nodes) {
        return api.call("list the pods of all nodes", client -> new PodReading(client).podsOn(Set.copyOf(nodes)));
    }

    @Override
    public List<Budget> budgets() {
        return api.call("list PodDisruptionBudgets", client -> new PodReading(client).budgets());
    }

    @Override
    public Optional<String> whyUnhealthy(Budget budget) {
        return api.call(
                "check the pods of budget " + budget.key(), client -> new PodReading(client).whyUnhealthy(budget));
    }

    @Override
    public Eviction evict(NodePod pod) {
        return api.call("evict pod " + pod.key(), client -> new Evictions(client).evict(pod));
    }

    @Override
    public void delete(NodePod pod, boolean atOnce) {
        api.run("delete pod " + pod.key(), client -> new Evictions(client).delete(pod, atOnce));
    }

    @Override
    public void warnOwners(String node, List<NodePod> pods, String why) {
        api.run("write events", client -> pods.forEach(pod -> new DrainEvents(client).warn(node, pod, why)));
    }

    @Override
    public Map<String, List<String>> localVolumes() {
        return api.call("list PersistentVolumes", client -> new NodeVolumes(client).byNode());
    }

    @Override
    public void watch(NodePod pod, Duration limit) {
        api.run(
                "watch pod " + pod.key(),
                client -> Watches.until(
                        client.pods().inNamespace(pod.namespace()).withName(pod.name()),
                        // A StatefulSet's next pod has the same name.
                        found -> !found.getMetadata().getUid().equals(pod.uid()) || PodReading.finished(found),
                        limit));
    }
}
