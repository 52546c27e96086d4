package dev.kubeone.workflows.contract;

import dev.kubeone.model.backup.ScheduledBackup;
import io.temporal.workflow.WorkflowInterface;
import io.temporal.workflow.WorkflowMethod;

/** One firing of a backup schedule: takes a backup, verifies it, and applies retention. */
@WorkflowInterface
public interface ScheduledBackupWorkflow {

    /** Returns a summary for the operator. */
    @WorkflowMethod
    String fire(ScheduledBackup request);
}
