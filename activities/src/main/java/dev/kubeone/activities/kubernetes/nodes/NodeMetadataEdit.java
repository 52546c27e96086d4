package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.ConflictRetry;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.steps.kubernetes.ManagedTaints;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.TaintBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Sets labels, annotations and taints of one node. */
public record NodeMetadataEdit(KubernetesClient client, String name) {
    public boolean set(Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints) {
        return ConflictRetry.change(() -> {
            var node = client.nodes().withName(name).require();
            var before = node.getMetadata().getResourceVersion();
            var after = client.resource(node).edit(is -> changed(is, labels, annotations, taints));
            return !before.equals(after.getMetadata().getResourceVersion());
        });
    }

    private static Node changed(
            Node node, Map<String, String> labels, Map<String, String> annotations, @Nullable List<Taint> taints) {
        // Merge the taints first, because the current annotations record which taints KubeOne manages.
        if (taints != null) {
            var own = new ManagedTaints(
                    Objects.requireNonNullElse(node.getMetadata().getAnnotations(), Map.of()));
            node.getSpec().setTaints(merged(node.getSpec().getTaints(), taints, own));
        }
        node.getMetadata().setLabels(merged(node.getMetadata().getLabels(), labels));
        node.getMetadata().setAnnotations(merged(node.getMetadata().getAnnotations(), annotations));
        return node;
    }

    private static Map<String, String> merged(Map<String, String> seen, Map<String, String> wanted) {
        var merged = new HashMap<>(Objects.requireNonNullElse(seen, Map.<String, String>of()));
        wanted.forEach((key, value) -> {
            if (key.endsWith("-")) {
                merged.remove(key.substring(0, key.length() - 1));
            } else {
                merged.put(key, value);
            }
        });
        return merged;
    }

    /** An unchanged taint keeps its other fields, such as timeAdded. */
    private static List<io.fabric8.kubernetes.api.model.Taint> merged(
            List<io.fabric8.kubernetes.api.model.Taint> seen, List<Taint> wanted, ManagedTaints own) {
        var byTaint = new HashMap<Taint, io.fabric8.kubernetes.api.model.Taint>();
        seen.forEach(taint -> byTaint.put(NodeReading.taint(taint), taint));
        return own.merged(seen.stream().map(NodeReading::taint).toList(), wanted).stream()
                .map(taint -> byTaint.getOrDefault(taint, made(taint)))
                .toList();
    }

    private static io.fabric8.kubernetes.api.model.Taint made(Taint taint) {
        return new TaintBuilder()
                .withKey(taint.key())
                .withValue(taint.value().isEmpty() ? null : taint.value())
                .withEffect(taint.effect())
                .build();
    }
}
