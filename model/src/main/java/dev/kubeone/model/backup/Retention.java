package dev.kubeone.model.backup;

import java.util.List;

/**
 * Limits the number of scheduled backups, or that of automatic ones.
 *
 * @param keepForSeconds how long a backup is kept even if there are more
 */
public record Retention(int keep, long keepForSeconds) {

    /**
     * Returns the backups that a new one displaces. They are of its type, and never the newest verified one, one of an earlier cluster
     * with the same name, or one from before etcd lost data. A backup that only the worker can decrypt displaces only its like.
     *
     * @param backups newest first
     */
    public List<Backup> expired(List<Backup> backups, Backup taken) {
        var own = sinceDataLoss(backups.stream()
                        .filter(backup -> sameData(backup, taken))
                        .toList())
                .stream()
                .filter(backup -> backup.onlyForWorker() == taken.onlyForWorker())
                .toList();
        var verified = own.stream().filter(backup -> backup.verifiedAtMs() > 0).findFirst();
        return own.stream()
                .filter(backup -> taken.automatic() ? backup.automatic() : backup.scheduled())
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
