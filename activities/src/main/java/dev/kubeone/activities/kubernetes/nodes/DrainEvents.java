package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.steps.kubernetes.pods.NodePod;
import io.fabric8.kubernetes.api.model.EventBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;

/**
 * Creates events on pods that block a drain, so that their owners see them in {@code kubectl describe} and in alerts.
 */
record DrainEvents(KubernetesClient client) {
    private static final int CONFLICT = 409;

    /** The API server's length limit. */
    private static final int LONGEST_NOTE = 1000;

    /** Creates at most one event per pod and node. */
    void warn(String node, NodePod pod, String why) {
        var now = Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
        var note = "Node " + node + " needs to be drained: " + why;
        var event = new EventBuilder()
                .withNewMetadata()
                .withName("kubeone-drain-" + pod.uid())
                .withNamespace(pod.namespace())
                .endMetadata()
                .withType("Warning")
                .withReason("BlocksDrain")
                .withMessage(note.length() > LONGEST_NOTE ? note.substring(0, LONGEST_NOTE) : note)
                .withFirstTimestamp(now)
                .withLastTimestamp(now)
                .withCount(1)
                .withNewSource()
                .withComponent(ApiNames.MANAGER)
                .endSource()
                .withNewInvolvedObject()
                .withApiVersion("v1")
                .withKind("Pod")
                .withNamespace(pod.namespace())
                .withName(pod.name())
                .withUid(pod.uid())
                .endInvolvedObject()
                .build();
        try {
            client.resource(event).create();
        } catch (KubernetesClientException e) {
            // A conflict means that an interrupted attempt has already created the event.
            if (e.getCode() != CONFLICT) {
                throw e;
            }
        }
    }
}
