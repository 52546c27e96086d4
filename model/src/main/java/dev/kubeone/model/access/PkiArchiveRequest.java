package dev.kubeone.model.access;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests the archive of a cluster's CAs and keys.
 *
 * @param publicKeyset the client's public keyset as JSON, used to seal the response
 */
public record PkiArchiveRequest(KubeOneCluster manifest, String publicKeyset) implements ManifestRequest {}
