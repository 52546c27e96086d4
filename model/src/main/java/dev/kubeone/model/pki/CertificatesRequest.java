package dev.kubeone.model.pki;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/** Requests the certificates on the hosts of a manifest. */
public record CertificatesRequest(KubeOneCluster manifest) implements ManifestRequest {}
