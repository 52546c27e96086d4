package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.ConflictRetry;
import dev.kubeone.steps.kubernetes.Cordon;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** Cordons and uncordons a node, and records in annotations which drain cordoned it. */
record NodeCordon(KubernetesClient client, String name) {
    Cordon close(String drain) {
        return ConflictRetry.change(() -> {
            var node = client.nodes().withName(name).require();
            var ours = !closed(node) || annotations(node).containsKey(Cordon.CORDONED);
            var began = began(node, drain);
            var since = began.orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS));
            if (!closed(node) || began.isEmpty()) {
                var notes = new HashMap<String, String>();
                notes.put(Cordon.DRAINING, drain + " " + since);
                notes.put(Cordon.CORDONED, ours ? annotations(node).getOrDefault(Cordon.CORDONED, drain) : null);
                patch(node, true, notes);
            }
            return new Cordon(ours, !closed(node), since);
        });
    }

    boolean open() {
        return ConflictRetry.change(() -> {
            var node = client.nodes().withName(name).get();
            if (node == null) {
                return false;
            }
            var ours = annotations(node).containsKey(Cordon.CORDONED);
            if (ours || annotations(node).containsKey(Cordon.DRAINING)) {
                var notes = new HashMap<String, String>();
                notes.put(Cordon.DRAINING, null);
                notes.put(Cordon.CORDONED, null);
                patch(node, closed(node) && !ours, notes);
            }
            return ours && closed(node);
        });
    }

    private static boolean closed(Node node) {
        return Boolean.TRUE.equals(node.getSpec().getUnschedulable());
    }

    private static Map<String, String> annotations(Node node) {
        var annotations = node.getMetadata().getAnnotations();
        return annotations == null ? Map.of() : annotations;
    }

    /** Returns the start time of this drain, if it is recorded. */
    private static Optional<Instant> began(Node node, String drain) {
        var note = annotations(node).getOrDefault(Cordon.DRAINING, "");
        if (!note.startsWith(drain + " ")) {
            return Optional.empty();
        }
        try {
            return Optional.of(Instant.parse(note.substring(drain.length() + 1)));
        } catch (DateTimeParseException e) {
            return Optional.empty();
        }
    }

    /** Fails with a conflict if the node has changed since it was read. */
    private void patch(Node read, boolean closed, Map<String, String> notes) {
        var metadata = new HashMap<String, Object>();
        metadata.put("resourceVersion", read.getMetadata().getResourceVersion());
        metadata.put("annotations", notes);
        var spec = new HashMap<String, Object>();
        spec.put("unschedulable", closed ? Boolean.TRUE : null);
        client.nodes()
                .withName(name)
                .patch(
                        PatchContext.of(PatchType.JSON_MERGE),
                        Serialization.asJson(Map.of("metadata", metadata, "spec", spec)));
    }
}
