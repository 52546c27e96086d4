package dev.kubeone.model.etcd;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/** Requests the state of the etcd members on a manifest's control plane hosts. */
public record EtcdStatusRequest(KubeOneCluster manifest) implements ManifestRequest {}
