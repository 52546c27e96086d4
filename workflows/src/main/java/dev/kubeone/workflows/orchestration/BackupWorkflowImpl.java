package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import dev.kubeone.workflows.contract.BackupWorkflow;
import io.temporal.workflow.Async;

/** Implements {@link BackupWorkflow}. An operator is waiting, so a failure is reported instead of retried. */
public final class BackupWorkflowImpl implements BackupWorkflow {

    @Override
    public BackupAnswer handle(BackupRequest request) {
        var what = request.action().what();
        return request.action().transfer()
                ? BackupCall.transfer(what, backups -> Async.function(backups::handleBackupRequest, request))
                : BackupCall.result(what, 1, backups -> Async.function(backups::handleBackupRequest, request));
    }
}
