package dev.kubeone.model.backup;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;
import java.util.List;

/**
 * The input of each firing of a backup schedule.
 *
 * @param keep how many scheduled backups are kept
 * @param keepForSeconds how long a scheduled backup is kept even if there are more
 * @param verify whether each backup is restored into a scratch etcd
 */
public record ScheduledBackup(KubeOneCluster manifest, int keep, long keepForSeconds, boolean verify)
        implements ManifestRequest {

    public ScheduledBackup with(KubeOneCluster other) {
        return new ScheduledBackup(other, keep, keepForSeconds, verify);
    }

    /**
     * Returns the backups that retention deletes. It never deletes a manual backup, the newest verified one, one of an earlier cluster with the same name, or one from before etcd lost data.
     *
     * @param backups newest first
     * @param taken the backup that this firing took
     */
    public List<Backup> expired(List<Backup> backups, Backup taken) {
        var own = sinceDataLoss(
                backups.stream().filter(backup -> sameData(backup, taken)).toList());
        var verified = own.stream().filter(backup -> backup.verifiedAtMs() > 0).findFirst();
        return own.stream()
                .filter(Backup::scheduled)
                .skip(Math.max(1, keep))
                .filter(backup -> taken.takenAtMs() - backup.takenAtMs() > keepForSeconds * 1000)
                .filter(backup -> verified.filter(backup::equals).isEmpty())
                .toList();
    }

    /** An emptied cluster keeps its CA, but its API server creates another kube-system, or none. */
    private static boolean sameData(Backup backup, Backup taken) {
        return backup.clusterUid().isEmpty()
                ? backup.caHash().equals(taken.caHash())
                : backup.clusterUid().equals(taken.clusterUid());
    }

    /**
     * The revision only rises, also in a restore, unless etcd starts on empty or stale data. The first backup after a fall
     * is left out too, so that the fall stays visible when the revision has caught up.
     */
    private static List<Backup> sinceDataLoss(List<Backup> newestFirst) {
        for (var n = 1; n < newestFirst.size(); n++) {
            if (newestFirst.get(n).revision() > newestFirst.get(n - 1).revision()) {
                return newestFirst.subList(0, n - 1);
            }
        }
        return newestFirst;
    }
}
