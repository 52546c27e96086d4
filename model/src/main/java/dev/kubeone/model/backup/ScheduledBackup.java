package dev.kubeone.model.backup;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;

/**
 * The input of each firing of a backup schedule.
 *
 * @param keep how many scheduled backups are kept
 * @param keepForSeconds how long a scheduled backup is kept even if there are more
 * @param verify whether each backup is restored into a scratch etcd
 */
public record ScheduledBackup(KubeOneCluster manifest, int keep, long keepForSeconds, boolean verify) {

    public ScheduledBackup with(KubeOneCluster other) {
        return new ScheduledBackup(other, keep, keepForSeconds, verify);
    }

    /**
     * Returns the backups that retention deletes. It never deletes a manual backup, the newest verified one, or one of
     * an earlier cluster with the same name.
     *
     * @param backups newest first
     * @param taken the backup that this firing took
     */
    public List<Backup> expired(List<Backup> backups, Backup taken) {
        var own = backups.stream()
                .filter(backup -> backup.caHash().equals(taken.caHash()))
                .toList();
        var verified = own.stream().filter(backup -> backup.verifiedAtMs() > 0).findFirst();
        return own.stream()
                .filter(Backup::scheduled)
                .skip(Math.max(1, keep))
                .filter(backup -> taken.takenAtMs() - backup.takenAtMs() > keepForSeconds * 1000)
                .filter(backup -> verified.filter(backup::equals).isEmpty())
                .toList();
    }
}
