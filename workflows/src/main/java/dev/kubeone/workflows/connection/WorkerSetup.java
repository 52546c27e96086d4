package dev.kubeone.workflows.connection;

import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.orchestration.Workflows;
import io.temporal.client.WorkflowClient;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.worker.WorkerDeploymentOptions;
import io.temporal.worker.WorkerFactory;
import io.temporal.worker.WorkerFactoryOptions;
import io.temporal.worker.WorkerOptions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Configures a worker with all KubeOne workflows and the given activities. */
public final class WorkerSetup {
    /** The maximum age of the last progress report when a worker dies. */
    private static final Duration HEARTBEAT_THROTTLE = Duration.ofMillis(200);

    /**
     * How long the server reserves a workflow task for the worker that has the run cached. With the default of five
     * seconds, a run stalls that long after its worker dies, whereas replaying a history takes milliseconds.
     */
    private static final Duration TAKEN_UP_WITHIN = Duration.ofSeconds(1);

    /** These threads mostly wait for hosts. Each platform thread uses about 1 MB of address space. */
    private static final int ACTIVITIES_AT_ONCE = 200;

    private static final int WORKFLOW_TASKS_AT_ONCE = 50;
    private static final int CACHED_RUNS = 200;

    /** Each run needs one or two threads. */
    private static final int WORKFLOW_THREADS = 600;

    private static final int FIRST_JAVA_WITH_VIRTUAL_THREADS = 21;

    private WorkerSetup() {}

    /**
     * Creates a factory with one worker. The caller starts it and shuts it down.
     *
     * @param queue the task queue, see {@link Names#taskQueue}
     * @param deployment the worker's version if Worker Versioning is used, otherwise empty
     * @param activities one object for {@link dev.kubeone.workflows.contract.ObservationActivities} and one dynamic
     *     activity for all steps; an object that implements both is only registered as the dynamic activity
     */
    public static WorkerFactory newFactory(
            WorkflowClient client, String queue, Optional<WorkerDeploymentOptions> deployment, Object... activities) {
        return newFactory(client, queue, deployment, List.of(), activities);
    }

    /** @param interceptors intercept the workflows' calls to the server */
    public static WorkerFactory newFactory(
            WorkflowClient client,
            String queue,
            Optional<WorkerDeploymentOptions> deployment,
            List<WorkerInterceptor> interceptors,
            Object... activities) {
        var factory = WorkerFactory.newInstance(
                client,
                WorkerFactoryOptions.newBuilder()
                        .setWorkflowCacheSize(CACHED_RUNS)
                        .setWorkerInterceptors(interceptors.toArray(WorkerInterceptor[]::new))
                        .setMaxWorkflowThreadCount(WORKFLOW_THREADS)
                        .build());
        var worker = factory.newWorker(queue, options(deployment));
        Workflows.ALL.forEach(worker::registerWorkflowImplementationTypes);
        worker.registerActivitiesImplementations(activities);
        return factory;
    }

    private static WorkerOptions options(Optional<WorkerDeploymentOptions> deployment) {
        var options = WorkerOptions.newBuilder()
                .setMaxHeartbeatThrottleInterval(HEARTBEAT_THROTTLE)
                .setDefaultHeartbeatThrottleInterval(HEARTBEAT_THROTTLE)
                .setStickyQueueScheduleToStartTimeout(TAKEN_UP_WITHIN)
                .setMaxConcurrentActivityExecutionSize(ACTIVITIES_AT_ONCE)
                .setMaxConcurrentWorkflowTaskExecutionSize(WORKFLOW_TASKS_AT_ONCE)
                // Activities only: workflow code on virtual threads can trip the deadlock detector on a busy machine.
                .setUsingVirtualThreadsOnActivityWorker(Runtime.version().feature() >= FIRST_JAVA_WITH_VIRTUAL_THREADS);
        deployment.ifPresent(options::setDeploymentOptions);
        return options.build();
    }
}
