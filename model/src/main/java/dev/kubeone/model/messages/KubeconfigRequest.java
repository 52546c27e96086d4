package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests the cluster's admin kubeconfig.
 *
 * @param publicKeyset the client's public keyset as JSON, used to seal the response
 */
public record KubeconfigRequest(KubeOneCluster manifest, String publicKeyset) implements ManifestRequest {}
