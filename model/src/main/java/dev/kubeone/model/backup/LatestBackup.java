package dev.kubeone.model.backup;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.record.ClusterRecord;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Decides which backups the name {@code latest} may select. A store has those of every cluster that has had the name. */
public final class LatestBackup {
    private LatestBackup() {}

    /**
     * Returns the backups of one cluster, newest first.
     *
     * @param all newest first
     * @param record the cluster's, or null if it is unknown
     * @throws OperatorException of kind REFUSED_BY_GUARD if only an operator can choose
     */
    public static List<Backup> candidates(List<Backup> all, @Nullable ClusterRecord record) {
        var own = record == null
                ? ofOnlyCluster(all)
                : all.stream().filter(backup -> isOf(record, backup)).toList();
        if (own.isEmpty() && !all.isEmpty()) {
            throw refused(all.get(0), "all backups belong to an earlier cluster of this name");
        }
        own.stream().findFirst().flatMap(newest -> beforeDataLoss(own, newest)).ifPresent(before -> {
            throw refused(
                    before,
                    "etcd had lost data when " + own.get(0).name() + " was taken; the last backup before that is "
                            + before.name());
        });
        return own;
    }

    /** Bare snapshots and the archives of earlier releases have no ID. */
    private static boolean isOf(ClusterRecord record, Backup backup) {
        return backup.clusterId().isEmpty()
                ? backup.takenAtMs() >= record.createdAtMs()
                : backup.clusterId().equals(record.id());
    }

    private static List<Backup> ofOnlyCluster(List<Backup> all) {
        if (all.stream()
                        .map(Backup::clusterId)
                        .filter(id -> !id.isEmpty())
                        .distinct()
                        .count()
                > 1) {
            throw refused(all.get(0), "the backups belong to several clusters of this name");
        }
        return all;
    }

    /** An emptied etcd gets another kube-system. The revision only rises, also in a restore, unless data is lost. */
    private static Optional<Backup> beforeDataLoss(List<Backup> own, Backup newest) {
        var id = own.stream()
                .filter(Backup::full)
                .findFirst()
                .map(Backup::clusterId)
                .orElse("");
        var archives = own.stream()
                .filter(backup -> backup.full() && backup.clusterId().equals(id))
                .toList();
        var original = archives.stream()
                .map(Backup::clusterUid)
                .filter(uid -> !uid.isEmpty())
                .reduce((newer, older) -> older)
                .orElse("");
        var emptied = newest.full() && !newest.clusterUid().equals(original);
        return archives.stream()
                .filter(backup -> backup.clusterUid().equals(original))
                .filter(backup -> emptied || backup.revision() > newest.revision())
                .findFirst();
    }

    private static OperatorException refused(Backup about, String why) {
        return FailureKind.REFUSED_BY_GUARD.error(
                "select the latest backup",
                about.cluster(),
                why,
                "use the name of a backup instead of latest; to list them, run: kubeone-client backup list "
                        + about.cluster());
    }
}
