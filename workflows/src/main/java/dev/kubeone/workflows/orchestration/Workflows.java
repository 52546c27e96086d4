package dev.kubeone.workflows.orchestration;

import java.util.List;

/** The workflows that a worker runs. */
public final class Workflows {
    public static final List<Class<?>> ALL = List.of(
            AdoptWorkflowImpl.class,
            ApplyWorkflowImpl.class,
            BackupWorkflowImpl.class,
            CertificatesWorkflowImpl.class,
            ClientCertificateWorkflowImpl.class,
            EtcdDefragmentAllWorkflowImpl.class,
            EtcdDefragmentWorkflowImpl.class,
            EtcdDisarmWorkflowImpl.class,
            EtcdStatusWorkflowImpl.class,
            FleetWorkflowImpl.class,
            HealthWorkflowImpl.class,
            HostKeysWorkflowImpl.class,
            ImportWorkflowImpl.class,
            InstallWorkflowImpl.class,
            KubeconfigWorkflowImpl.class,
            LookupWorkflowImpl.class,
            MachinesWorkflowImpl.class,
            NoticeWorkflowImpl.class,
            PatchWorkflowImpl.class,
            PkiArchiveWorkflowImpl.class,
            RebootWorkflowImpl.class,
            ReconcileWorkflowImpl.class,
            RecoverWorkflowImpl.class,
            RehearseWorkflowImpl.class,
            RenewWorkflowImpl.class,
            ResetWorkflowImpl.class,
            RestoreWorkflowImpl.class,
            RotateWorkflowImpl.class,
            ScheduledBackupWorkflowImpl.class,
            ScheduledReconcileWorkflowImpl.class,
            SupportWorkflowImpl.class,
            UpgradeWorkflowImpl.class,
            WorkerKeyWorkflowImpl.class);

    private Workflows() {}
}
