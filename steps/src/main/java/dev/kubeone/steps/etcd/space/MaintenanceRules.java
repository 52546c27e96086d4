package dev.kubeone.steps.etcd.space;

import dev.kubeone.model.etcd.EtcdAlarm;
import dev.kubeone.model.etcd.EtcdSpace;
import dev.kubeone.model.etcd.EtcdStatus;
import dev.kubeone.model.etcd.MemberStatus;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.util.List;
import java.util.stream.Collectors;

/** The preconditions of maintenance. Each method throws an {@link OperatorException} if its condition is not met. */
final class MaintenanceRules {
    private static final String SEE_STATUS = "for details, run: kubeone-client etcd status";

    /** etcd allocates its write-ahead log in files of this size. */
    private static final long WAL_SEGMENT = 64_000_000;

    private MaintenanceRules() {}

    static void requireQuorum(EtcdStatus status, String what) {
        var listed = status.listed(what);
        if (status.quorum() != EtcdStatus.Quorum.PRESENT) {
            throw FailureKind.ETCD.error(
                    what,
                    "",
                    "etcd has lost quorum, which needs " + status.majority() + " of "
                            + listed.stream().filter(MemberStatus::votes).count() + " members: " + status.problems(),
                    "start the missing members; if they are gone for good, run: kubeone-client etcd recover");
        }
    }

    /** Returns the healthy members, the leader last. */
    static List<MemberStatus> requireHealthyMembers(EtcdStatus status, String what) {
        requireQuorum(status, what);
        if (status.raised(EtcdAlarm.CORRUPT)) {
            throw corrupt(status.alarms(), what);
        }
        var healthy = status.healthyLeaderLast();
        if (healthy.isEmpty()) {
            throw FailureKind.ETCD.error(what, "", "no etcd member is healthy: " + status.problems(), SEE_STATUS);
        }
        return healthy;
    }

    static OperatorException corrupt(List<EtcdAlarm> alarms, String what) {
        var members = alarms.stream()
                .filter(alarm -> alarm.type().equals(EtcdAlarm.CORRUPT))
                .map(EtcdAlarm::member)
                .collect(Collectors.joining(", "));
        return FailureKind.REFUSED_BY_GUARD.error(
                what,
                "",
                "etcd has raised the alarm CORRUPT for " + members + ", which would serve inconsistent data without it",
                "replace that member or restore a backup, then run: kubeone-client etcd disarm --all --force");
    }

    static void requireHealthy(MemberStatus member, String what) {
        if (!member.healthy()) {
            throw FailureKind.ETCD.error(
                    what,
                    member.label(),
                    "the member is not known to be healthy: "
                            + member.condition().reason(),
                    SEE_STATUS);
        }
    }

    /**
     * A member serves no requests while it is defragmented. With one or two members that are all healthy, that pause
     * cannot be avoided and is accepted.
     *
     * @param override how the operator can proceed anyway
     */
    static void requireSpare(EtcdStatus status, MemberStatus member, String what, String override) {
        var others = status.voters().stream()
                .filter(other -> !other.id().equals(member.id()))
                .toList();
        var healthy = others.stream().filter(MemberStatus::healthy).count();
        if (healthy < others.size() && healthy < status.majority()) {
            throw FailureKind.REFUSED_BY_GUARD.error(
                    what,
                    member.label(),
                    "a quorum needs " + status.majority() + " members, and only " + healthy
                            + " would be available meanwhile. Not healthy: " + status.problems(),
                    "repair those members first, or accept a pause of the Kubernetes API: " + override);
        }
    }

    /** etcd writes a second copy of the data in use, and can crash if the disk fills up meanwhile. */
    static void requireDisk(MemberStatus member, String what) {
        var space = member.space();
        var needed = space.bytesInUse() + space.bytesInUse() / 10 + WAL_SEGMENT;
        if (space.freeDiskBytes() < needed) {
            throw FailureKind.REFUSED_BY_GUARD.error(
                    what,
                    member.label(),
                    (space.freeDiskBytes() == 0
                                    ? "df reports no free space for etcd's data directory"
                                    : "etcd's data directory has " + EtcdSpace.text(space.freeDiskBytes()) + " free")
                            + ", but a second copy of the database needs " + EtcdSpace.text(needed),
                    "free disk space on the host, then retry");
        }
    }

    /** Returns the healthy members whose database is too large for a NOSPACE alarm to stay disarmed. */
    static List<MemberStatus> full(EtcdStatus status) {
        return status.healthyLeaderLast().stream()
                .filter(member -> member.space().percent() >= EtcdSpace.FULL_PERCENT)
                .toList();
    }

    /** For a database that has been compacted and defragmented. */
    static void requireBelowQuota(EtcdStatus status, String what) {
        var full = full(status);
        if (!full.isEmpty()) {
            throw FailureKind.WAITING_FOR_DECISION.error(
                    what,
                    full.get(0).label(),
                    "live data fills the database: after compaction and defragmentation it is "
                            + full.get(0).space().usage(),
                    "delete unused objects such as Events, ConfigMaps or Secrets, then retry; pods and namespaces cannot"
                            + " be deleted meanwhile. To count objects, run: kubectl get --raw /metrics | grep"
                            + " ^apiserver_storage_objects. To keep all data, raise --quota-backend-bytes in"
                            + " /etc/kubernetes/manifests/etcd.yaml on one host at a time, and"
                            + " controlPlaneComponents.etcd.quotaBackendBytes in the manifest");
        }
    }
}
