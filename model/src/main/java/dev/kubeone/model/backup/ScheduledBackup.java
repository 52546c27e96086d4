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

    /** See {@link Retention#expired}. */
    public List<Backup> expired(List<Backup> backups, Backup taken) {
        return new Retention(keep, keepForSeconds).expired(backups, taken);
    }
}
