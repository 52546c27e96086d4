package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Watches;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.steps.kubernetes.Cordon;
import dev.kubeone.steps.kubernetes.Nodes;
import dev.kubeone.steps.kubernetes.ServingCertificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Implements {@link Nodes} with the Fabric8 client. */
public record Fabric8Nodes(ApiCalls api) implements Nodes {
    @Override
    public boolean setMetadata(
            String node, Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints) {
        return api.call(
                "set labels of node " + node,
                client -> new NodeMetadataEdit(client, node).set(labels, annotations, taints));
    }

    @Override
    public boolean remove(String node) {
        return api.call("remove node " + node, client -> {
            var existed = !client.nodes().withName(node).delete().isEmpty();
            var pods = client.pods()
                    .inAnyNamespace()
                    .withField("spec.nodeName", node)
                    .list();
            pods.getItems().stream()
                    .filter(pod -> pod.getMetadata().getOwnerReferences().stream()
                            .anyMatch(owner -> owner.getKind().equals("DaemonSet")))
                    .forEach(pod -> client.resource(pod).withGracePeriod(0).delete());
            return existed;
        });
    }

    @Override
    public Set<String> names() {
        return api.call(
                "list the nodes",
                client -> client.nodes().list().getItems().stream()
                        .map(node -> node.getMetadata().getName())
                        .collect(Collectors.toSet()));
    }

    @Override
    public Map<String, Instant> silentBeside(String node, Duration longest) {
        return api.call("check the health of the other nodes", client -> new StaleLeases(client, longest).beside(node));
    }

    @Override
    public Optional<String> whyNotReady(String node) {
        return api.call("check node " + node, client -> NodeReading.whyNotReady(client, node));
    }

    @Override
    public ServingCertificate approveServing(String node, Set<String> names) {
        return api.call(
                "approve the certificate of the kubelet on " + node,
                client -> new ServingRequests(client).approve(node, names));
    }

    @Override
    public Cordon cordon(String node, String drain) {
        return api.call("cordon node " + node, client -> new NodeCordon(client, node).close(drain));
    }

    @Override
    public boolean uncordon(String node) {
        return api.call("uncordon node " + node, client -> new NodeCordon(client, node).open());
    }

    @Override
    public void forgetDrain(String node) {
        setMetadata(node, Map.of(), Map.of(Cordon.DRAINING + "-", ""), null);
    }

    @Override
    public Optional<NodeFacts> watch(String node, Predicate<NodeFacts> condition, Duration limit) {
        return api.callThatWaits("watch node " + node, limit, client -> {
            var object = client.nodes().withName(node);
            Watches.until(object, found -> condition.test(NodeReading.node(found)), limit);
            return Optional.ofNullable(object.get()).map(NodeReading::node);
        });
    }
}
