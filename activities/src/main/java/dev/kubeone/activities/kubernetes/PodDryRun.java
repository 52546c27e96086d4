package dev.kubeone.activities.kubernetes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Asks the API whether it would take a pod like those of the control plane, in a dry run: levels of Pod Security, quotas,
 * limits and policies all have their say, and nothing is made.
 */
record PodDryRun(KubernetesClient client) {
    /** Bad request, forbidden, invalid. */
    private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);
    /** So it answers where a webhook cannot be called, or no address is left for a Service. */
    private static final String INTERNAL = "Internal error occurred";

    private static final String WEBHOOK = "failed calling webhook";

    /** What was said against it, or "". */
    String refusal() {
        return refusal(Fabric8ClusterApi.SYSTEM);
    }

    /** What the API says of a webhook that it cannot call. Such webhooks often spare kube-system. */
    Optional<String> failingWebhook() {
        return Optional.of(refusal("default")).filter(said -> said.contains(WEBHOOK));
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
     * Why the API does not admit an object.
     *
     * @throws KubernetesClientException the same, where it is no refusal
     */
    static String refusal(KubernetesClientException e) {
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
