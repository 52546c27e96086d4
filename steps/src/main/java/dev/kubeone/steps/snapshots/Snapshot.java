package dev.kubeone.steps.snapshots;

/**
 * The metadata of an etcd snapshot. The snapshot itself contains every Secret in the cluster.
 *
 * @param name unique within the cluster and chronologically sortable, such as "20261123T063000Z-1a2b3c4d"
 * @param origin the run and step that took it
 * @param member the control plane that it was taken from
 * @param version the Kubernetes version at that time
 * @param sha256 the digest of the content, in hex
 * @param hash etcd's hash of the keys, as reported by etcdutl
 * @param keys the number of keys, as reported by etcdutl
 */
public record Snapshot(
        String cluster,
        String name,
        String origin,
        String member,
        String version,
        long takenAtMs,
        long bytes,
        String sha256,
        String hash,
        long revision,
        long keys) {}
