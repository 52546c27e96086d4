package dev.kubeone.workflows.contract;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.ScheduledBackup;
import io.temporal.activity.ActivityInterface;
import java.util.List;

/** Activities that take, verify, transfer and delete backups. None of them modifies the cluster. */
@ActivityInterface
public interface BackupActivities {

    BackupAnswer handleBackupRequest(BackupRequest request);

    Backup takeScheduledBackup(ScheduledBackup request);

    /** Returns the names of the deleted backups. */
    List<String> deleteExpiredBackups(ScheduledBackup request, Backup taken);
}
