package dev.kubeone.steps.restore;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.Replacement;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/**
 * A backup that was read completely and found intact, and how it relates to the hosts.
 *
 * @param manifest the manifest in the backup; empty for a bare snapshot, or if this release cannot read it
 * @param members the etcd members on the reachable control planes
 * @param lacksCa whether a bare snapshot is known not to contain the cluster's CA
 * @param encryption how the API server on the hosts reads Secrets
 * @param changes what was written since the backup; empty if etcd could not be queried
 */
public record RestorePoint(
        Backup backup,
        long requestedAtMs,
        Optional<KubeOneCluster> manifest,
        List<MemberData> members,
        boolean lacksCa,
        HostEncryption encryption,
        Optional<Changes> changes) {

    /** The end of the step ID, and so of the origin, of the backup that a restore takes first. */
    public static final String SAFETY_BACKUP = "/before-restore";

    /** The files that all control planes share, relative to /etc/kubernetes/pki. */
    static final List<String> KEYS = List.of(
            "ca.crt",
            "ca.key",
            "sa.key",
            "sa.pub",
            "front-proxy-ca.crt",
            "front-proxy-ca.key",
            "etcd/ca.crt",
            "etcd/ca.key");

    private static final long BILLION = 1_000_000_000;

    /**
     * @param created keys without the prefix /registry/
     * @param more whether the lists are incomplete
     */
    public record Changes(List<String> created, int modified, boolean more) {}

    /**
     * @param enabled whether the API server has an encryption configuration
     * @param readsPlain whether it can read unencrypted Secrets
     * @param replaced whether the backup has another configuration
     */
    public record HostEncryption(boolean enabled, boolean readsPlain, boolean replaced) {}

    public static Optional<RestorePoint> of(ClusterView view) {
        return view.inspected(RestorePoint.class);
    }

    /** The control planes that are restored in place. If there are none, the cluster is rebuilt on new hosts. */
    public static List<HostView> inPlace(ClusterView view) {
        return view.controlPlanes().stream().filter(HostView::member).toList();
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
}
