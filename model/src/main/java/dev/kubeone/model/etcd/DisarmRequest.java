package dev.kubeone.model.etcd;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests that etcd alarms be disarmed.
 *
 * @param member as accepted by {@link EtcdStatus#member}, or "" for all alarms
 * @param force whether to disarm a CORRUPT alarm too
 */
public record DisarmRequest(KubeOneCluster manifest, String member, boolean force) implements ManifestRequest {}
