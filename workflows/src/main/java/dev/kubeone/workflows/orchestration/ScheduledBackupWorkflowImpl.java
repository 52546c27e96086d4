package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.model.backup.BackupRequest.Action;
import dev.kubeone.model.backup.ScheduledBackup;
import dev.kubeone.workflows.contract.ScheduledBackupWorkflow;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Async;
import java.util.List;

/** Implements {@link ScheduledBackupWorkflow}. */
public final class ScheduledBackupWorkflowImpl implements ScheduledBackupWorkflow {

    private static final int ATTEMPTS = 4;

    @Override
    public String fire(ScheduledBackup request) {
        Backup taken = BackupCall.result(
                Action.CREATE.what(), ATTEMPTS, backups -> Async.function(backups::takeScheduledBackup, request));
        if (request.verify()) {
            verify(request, taken);
        }
        var deleted = deleteExpired(request, taken);
        return "created " + taken.name() + (request.verify() ? ", verified" : "")
                + (deleted.isEmpty() ? "" : "; deleted " + String.join(", ", deleted));
    }

    /** Retention also applies after a failure, or the store would fill up. It keeps the newest verified backup. */
    private static void verify(ScheduledBackup request, Backup taken) {
        var verify = BackupRequest.of(Action.VERIFY, request.manifest(), taken.name(), List.of());
        try {
            BackupCall.result(
                    Action.VERIFY.what(), ATTEMPTS, backups -> Async.function(backups::handleBackupRequest, verify));
        } catch (ApplicationFailure failed) {
            deleteExpired(request, taken);
            throw failed;
        }
    }

    private static List<String> deleteExpired(ScheduledBackup request, Backup taken) {
        return BackupCall.result(
                "delete expired backups",
                ATTEMPTS,
                backups -> Async.function(backups::deleteExpiredBackups, request, taken));
    }
}
