package dev.kubeone.workflows.orchestration;

import java.util.List;
import java.util.stream.Stream;

/** The workflows that a worker runs. */
public final class Workflows {
    public static final List<Class<?>> ALL = Stream.of(
                    RunWorkflows.class.getClasses(), QueryWorkflows.class.getClasses(), new Class<?>[] {
                        BackupWorkflowImpl.class,
                        EtcdDefragmentAllWorkflowImpl.class,
                        EtcdDefragmentWorkflowImpl.class,
                        FleetWorkflowImpl.class,
                        HostKeysWorkflowImpl.class,
                        KubeconfigWorkflowImpl.class,
                        MachinesWorkflowImpl.class,
                        NoticeWorkflowImpl.class,
                        RehearseWorkflowImpl.class,
                        ScheduledBackupWorkflowImpl.class,
                        ScheduledReconcileWorkflowImpl.class
                    })
            .flatMap(Stream::of)
            .toList();

    private Workflows() {}
}
