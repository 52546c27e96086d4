package dev.kubeone.activities.kubernetes.nodes;

import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.ServingCertificate;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Set;

/** Approves kubelet serving certificate requests. */
record ServingRequests(KubernetesClient client) {
    /**
     * Approves a node's pending requests if they contain only its names.
     *
     * @throws OperatorException of kind MANIFEST if a request contains anything else
     */
    ServingCertificate approve(String node, Set<String> names) {
        var requests = Pages.of(client.certificates()
                        .v1()
                        .certificateSigningRequests()
                        .withField("spec.signerName", ServingRequest.SIGNER))
                .map(ServingRequest::new)
                .filter(request -> request.from(node))
                .toList();
        var waiting = requests.stream().filter(ServingRequest::waits).toList();
        for (var request : waiting) {
            request.excess(node, names).ifPresent(excess -> refuse(node, excess));
            approve(request);
        }
        if (!waiting.isEmpty()) {
            return ServingCertificate.APPROVED;
        }
        return requests.stream().anyMatch(request -> request.approved() && ofThisNode(request, node))
                ? ServingCertificate.APPROVED_BEFORE
                : ServingCertificate.NOT_ASKED;
    }

    /**
     * Requests of a removed node remain for an hour after it rejoins. A kubelet sends its request at about the time it
     * registers the node.
     */
    private boolean ofThisNode(ServingRequest request, String name) {
        var node = client.nodes().withName(name).get();
        return node != null
                && request.made()
                        .plusSeconds(60)
                        .isAfter(Instant.parse(node.getMetadata().getCreationTimestamp()));
    }

    /** The client's own approve() reads the request again, and throws a NullPointerException if it has vanished. */
    private void approve(ServingRequest request) {
        var approved = request.request()
                .edit()
                .editOrNewStatus()
                .addNewCondition()
                .withType("Approved")
                .withStatus("True")
                .withReason("KubeoneNode")
                .withMessage("the names and addresses match the node's host in the manifest")
                .endCondition()
                .endStatus()
                .build();
        client.resource(approved).subresource("approval").update();
    }

    private static void refuse(String node, String excess) {
        throw FailureKind.MANIFEST.error(
                "approve the kubelet serving certificate",
                node,
                "the kubelet requested " + excess + ", which is not in the manifest for this host",
                "add the name or address to the host in the manifest, or investigate the request from " + node
                        + ": kubectl get csr");
    }
}
