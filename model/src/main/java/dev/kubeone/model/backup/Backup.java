package dev.kubeone.model.backup;

import dev.kubeone.model.fields.Defaults;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;

/**
 * The metadata of a backup. It contains no secrets. Text that is unknown for a bare snapshot is "".
 *
 * @param name unique within the cluster and chronologically sortable, such as "20261123T063000Z-1a2b3c4d"
 * @param origin the run and step, or the request, that took it
 * @param scheduled whether a schedule took it; its retention deletes only these
 * @param automatic whether a run took it as a precaution; later runs delete only these
 * @param member the control plane that it was taken from
 * @param kubernetesVersion the API server version, without a leading v
 * @param etcdVersion such as "3.5.21"
 * @param endpoint the API endpoint as host:port
 * @param caHash the digest of the cluster CA, as in {@code HostFacts.ClusterState}
 * @param clusterUid the UID of the namespace kube-system, which survives rotations and restores but not the loss of
 *     the data; "" if unknown, as in archives of earlier releases
 * @param clusterId the ID in the cluster's record; "" if it had none
 * @param hash etcd's hash of the keys, as reported by etcdutl
 * @param bytes the size of the snapshot
 * @param sha256 the digest of the snapshot, in hex
 * @param encryptionConfig the host path of the API server's encryption configuration, or ""
 * @param recipients the operators' public keys that can decrypt the archive
 * @param verifiedAtMs when it was last restored into a scratch etcd, or 0 if never or if the last attempt found damage
 */
@RecordBuilder
public record Backup(
        String cluster,
        String name,
        Kind kind,
        String origin,
        boolean scheduled,
        boolean automatic,
        long takenAtMs,
        String member,
        String kubernetesVersion,
        String etcdVersion,
        String endpoint,
        String caHash,
        String clusterUid,
        String clusterId,
        long revision,
        long keys,
        String hash,
        long bytes,
        String sha256,
        List<ControlPlane> controlPlanes,
        String encryptionConfig,
        List<String> recipients,
        long verifiedAtMs) {

    /** The end of the step ID, and so of the origin, of the backup that a restore takes first. */
    public static final String BEFORE_RESTORE = "/before-restore";

    /** The origin of a snapshot that a control plane has taken by itself. */
    public static final String OF_HOST = "host";

    /** What a backup contains. */
    public enum Kind {
        /** Everything needed to rebuild the cluster. */
        FULL,
        /** Only an etcd snapshot, from etcdctl, a host or an earlier release. */
        SNAPSHOT
    }

    /** A control plane host of the manifest: its display name and its private address. */
    public record ControlPlane(String name, String address) {}

    public Backup {
        controlPlanes = List.copyOf(controlPlanes);
        recipients = List.copyOf(recipients);
    }

    /** Returns the name of a snapshot that another tool has taken. */
    public static String nameOfImported(String sha256) {
        return "imported-%.12s".formatted(sha256);
    }

    /** Returns the name of a snapshot that a control plane keeps. */
    public static String nameOnHost(String host, String time) {
        return host.replaceAll("[^A-Za-z0-9.-]", "-") + "-" + time;
    }

    public static boolean isNameOnHost(String name) {
        return name.matches(".+-\\d{8}T\\d{6}Z");
    }

    /** Returns a builder for a bare snapshot. */
    public static BackupBuilder ofSnapshot(String cluster, String name, String origin) {
        return Defaults.of(Backup.class).toBuilder()
                .cluster(cluster)
                .name(name)
                .kind(Kind.SNAPSHOT)
                .origin(origin);
    }

    /** Whether the archive would be lost with the worker's key. */
    public boolean onlyForWorker() {
        return recipients.isEmpty();
    }

    /** Whether restoring this backup undoes a restore. */
    public boolean precedesRestore() {
        return origin.endsWith(BEFORE_RESTORE);
    }

    public boolean full() {
        return kind == Kind.FULL;
    }

    public BackupBuilder toBuilder() {
        return BackupBuilder.builder(this);
    }
}
