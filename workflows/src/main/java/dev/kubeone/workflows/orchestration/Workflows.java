package dev.kubeone.workflows.orchestration;

import java.util.List;
import java.util.stream.Stream;

/** The workflows that a worker runs. */
public final class Workflows {
    public static final List<Class<?>> ALL = Stream.of(
                    RunWorkflows.class.getClasses(), QueryWorkflows.class.getClasses(), new Class<?>[] {
                        EtcdDefragmentAllWorkflowImpl.class,
                        FleetWorkflowImpl.class,
                        NoticeWorkflowImpl.class,
                        RehearseWorkflowImpl.class,
                        ScheduledBackupWorkflowImpl.class,
                        ScheduledReconcileWorkflowImpl.class
                    })
            .flatMap(Stream::of)
            .toList();

    private Workflows() {}
}
