package dev.kubeone.workflows.contract;

import dev.kubeone.model.backup.BackupAnswer;
import dev.kubeone.model.backup.BackupRequest;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** Handles one request about backups. It does not lock the cluster. */
@WorkflowInterface
public interface BackupWorkflow {

    @WorkflowMethod
    BackupAnswer handle(BackupRequest request);
}
