package dev.kubeone.model.support;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests one part of a support bundle.
 *
 * @param host the display name of the host whose logs are wanted, or "" for the step logs of the run
 * @param publicKeyset the client's public keyset as JSON, used to seal the response
 */
public record SupportRequest(KubeOneCluster manifest, String host, String runId, String publicKeyset)
        implements ManifestRequest {}
