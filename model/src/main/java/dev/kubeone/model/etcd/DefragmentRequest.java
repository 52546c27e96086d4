package dev.kubeone.model.etcd;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests the defragmentation of etcd members.
 *
 * @param member as accepted by {@link EtcdStatus#member}; "" for the workflow that defragments all members
 * @param compact whether to discard all old revisions first
 * @param force whether to proceed even if the other members have no quorum without this one
 */
public record DefragmentRequest(KubeOneCluster manifest, String member, boolean compact, boolean force)
        implements ManifestRequest {}
