package dev.kubeone.model.manifest;

/** A request about the cluster of a manifest. The manifest decides which workers get it, and who may sign it. */
public interface ManifestRequest {
    KubeOneCluster manifest();
}
