package dev.kubeone.activities.kubernetes;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.kubernetes.ServingCertificate;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.Set;

/** Requests of kubelets for the certificates that they serve with. */
record ServingRequests(KubernetesClient client) {
    /**
     * Approves those of a node that ask for its names and nothing else.
     *
     * @throws OperatorException of kind MANIFEST where one asks for more
     */
    ServingCertificate approve(String node, Set<String> names) {
        var asked = client.certificates().v1().certificateSigningRequests().list().getItems().stream()
                .map(ServingRequest::new)
                .filter(request -> request.from(node))
                .toList();
        var waiting = asked.stream().filter(ServingRequest::waits).toList();
        for (var request : waiting) {
            request.excess(node, names).ifPresent(excess -> refuse(node, excess));
            approve(request);
        }
        if (!waiting.isEmpty()) {
            return ServingCertificate.APPROVED;
        }
        return asked.stream().anyMatch(request -> request.approved() && ofThisNode(request, node))
                ? ServingCertificate.APPROVED_BEFORE
                : ServingCertificate.NOT_ASKED;
    }

    /** Requests of a node that was removed and came back stay for an hour; a kubelet asks about when it makes its node. */
    private boolean ofThisNode(ServingRequest request, String name) {
        var node = client.nodes().withName(name).get();
        return node != null
                && request.made()
                        .plusSeconds(60)
                        .isAfter(Instant.parse(node.getMetadata().getCreationTimestamp()));
    }

    private void approve(ServingRequest request) {
        client.certificates()
                .v1()
                .certificateSigningRequests()
                .withName(request.request().getMetadata().getName())
                .approve(new CertificateSigningRequestConditionBuilder()
                        .withType("Approved")
                        .withStatus("True")
                        .withReason("KubeoneNode")
                        .withMessage("the names and addresses match the node's host in the manifest")
                        .build());
    }

    private static void refuse(String node, String excess) {
        throw new OperatorException(new Failure(
                FailureKind.MANIFEST,
                "approve the kubelet serving certificate",
                node,
                "the kubelet requested " + excess + ", which is not in the manifest for this host",
                "add the name or address to the host in the manifest, or investigate the request from " + node
                        + ": kubectl get csr"));
    }
}
