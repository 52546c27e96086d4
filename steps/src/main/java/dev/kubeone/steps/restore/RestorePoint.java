package dev.kubeone.steps.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.bundle.BundleFacts;
import dev.kubeone.steps.etcd.data.ExpectedData;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A backup that was read completely and found intact, and how it relates to the hosts.
 *
 * @param manifest the manifest in the backup; empty for a bare snapshot, or if this release cannot read it
 * @param members the etcd members on the reachable control planes
 * @param objects empty if the snapshot has a format that this release cannot inspect
 * @param changes what was written since the backup; empty if etcd could not be queried
 */
public record RestorePoint(
        Backup backup,
        long requestedAtMs,
        Optional<KubeOneCluster> manifest,
        List<MemberData> members,
        Optional<SnapshotObjects> objects,
        Lineage lineage,
        EncryptionChoice encryption,
        Optional<Changes> changes) {

    private static final long BILLION = 1_000_000_000;

    /**
     * @param created keys without the prefix /registry/
     * @param more whether the lists are incomplete
     * @param revoked the {@link SnapshotObjects#grants} that were deleted since the backup
     */
    public record Changes(List<String> created, int modified, boolean more, List<String> revoked) {}

    public static Optional<RestorePoint> of(ClusterView view) {
        return view.inspected(RestorePoint.class);
    }

    /** Returns the view for the restore, in which the hosts need the images of the restored workloads too. */
    public ClusterView addedTo(ClusterView view) {
        return BundleFacts.needing(
                view.inspecting(this), objects.map(SnapshotObjects::images).orElse(Set.of()));
    }

    /** The control planes that are restored in place. If there are none, the cluster is rebuilt on new hosts. */
    public static List<HostView> inPlace(ClusterView view) {
        return view.controlPlanes().stream().filter(HostView::member).toList();
    }

    /** Determines the IDs of the restored etcd cluster and its members. */
    String token() {
        return "kubeone-" + requestedAtMs;
    }

    /** What these members must report once they run on the restored data. */
    public ExpectedData expected(List<PrepareRestore.Member> restored) {
        return ExpectedData.restored(
                token(), restored.stream().map(PrepareRestore.Member::peerUrl).toList(), newRevision());
    }

    public Replacement replacement() {
        return Replacement.of(requestedAtMs, members);
    }

    /**
     * A revision that no client has seen, even if etcd is gone or this backup was restored before: it grows with the
     * time by 10,000 per second. The known revisions only matter if the clock is wrong, and are rounded so that the
     * plan does not change with every write.
     */
    public long newRevision() {
        var known = members.stream()
                .flatMap(member -> member.state().stream())
                .mapToLong(MemberData.State::revision)
                .reduce(backup.revision(), Math::max);
        return requestedAtMs * 10 > known ? requestedAtMs * 10 : (known / BILLION + 2) * BILLION;
    }

    public boolean encrypted() {
        return !backup.encryptionConfig().isEmpty()
                || objects.filter(found -> !found.encryptionKeys().isEmpty()).isPresent();
    }

    boolean plainSecrets() {
        return objects.map(found -> found.plainSecrets() || !encrypted()).orElse(backup.full() && !encrypted());
    }
}
