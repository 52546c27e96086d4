package dev.kubeone.model.health;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/** Requests the health of the cluster that a manifest describes. */
public record HealthRequest(KubeOneCluster manifest) implements ManifestRequest {}
