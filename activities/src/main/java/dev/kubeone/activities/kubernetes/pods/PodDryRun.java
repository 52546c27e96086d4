package dev.kubeone.activities.kubernetes.pods;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Checks with a dry run whether the API server would admit a pod similar to the control plane pods. Pod Security
 * levels, quotas, limits and policies all apply, and nothing is created.
 */
public record PodDryRun(KubernetesClient client) {
    /** Bad request, forbidden, invalid. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);
    /** The message prefix if a webhook cannot be called or no Service IP is available. */
    private static final String INTERNAL = "Internal error occurred";

    private static final String WEBHOOK = "failed calling webhook";

    /** Returns the rejection message, or "" if the pod would be admitted. */
    public String refusal() {
        return refusal(ApiNames.SYSTEM);
    }

    /**
     * Returns the error for a webhook that cannot be called. Uses the default namespace, because webhooks often exclude
     * kube-system.
     */
    public Optional<String> failingWebhook() {
        return Optional.of(refusal("default")).filter(message -> message.contains(WEBHOOK));
    }

    private String refusal(String namespace) {
        try {
            client.pods()
                    .inNamespace(namespace)
                    .resource(likeControlPlane())
                    .dryRun()
                    .create();
            return "";
        } catch (KubernetesClientException e) {
            return refusal(e);
        }
    }

    /**
     * Returns the reason why the API server rejected an object.
     *
     * @throws KubernetesClientException the given exception, if it is not a rejection
     */
    public static String refusal(KubernetesClientException e) {
        if (e.getStatus() == null
                || !(REFUSALS.contains(e.getCode())
                        || String.valueOf(e.getStatus().getMessage()).startsWith(INTERNAL))) {
            throw e;
        }
        return e.getStatus().getMessage();
    }

    private static Pod likeControlPlane() {
        return new PodBuilder()
                .withNewMetadata()
                .withName("kubeone-dry-run")
                .addToLabels("tier", "control-plane")
                .endMetadata()
                .withNewSpec()
                .withHostNetwork(true)
                .withPriorityClassName("system-node-critical")
                .addNewContainer()
                .withName("dry-run")
                .withImage("registry.k8s.io/pause:3.10")
                .withNewResources()
                .withRequests(Map.of("cpu", new Quantity("200m")))
                .endResources()
                .addNewVolumeMount()
                .withName("pki")
                .withMountPath("/etc/kubernetes/pki")
                .withReadOnly(true)
                .endVolumeMount()
                .endContainer()
                .addNewVolume()
                .withName("pki")
                .withNewHostPath("/etc/kubernetes/pki", "DirectoryOrCreate")
                .endVolume()
                .endSpec()
                .build();
    }
}
