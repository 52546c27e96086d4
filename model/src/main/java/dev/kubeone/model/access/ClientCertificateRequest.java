package dev.kubeone.model.access;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import java.util.List;

/**
 * Requests a client certificate from the cluster's CA. It contains no secret.
 *
 * @param publicKey the key to certify, as a base64-encoded SubjectPublicKeyInfo
 * @param user the common name
 * @param groups the organizations
 */
public record ClientCertificateRequest(
        KubeOneCluster manifest, String publicKey, String user, List<String> groups, long lifetimeSeconds)
        implements ManifestRequest {
    public ClientCertificateRequest {
        groups = List.copyOf(groups);
    }
}
