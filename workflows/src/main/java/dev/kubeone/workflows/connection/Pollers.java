package dev.kubeone.workflows.connection;

import io.temporal.api.enums.v1.TaskQueueType;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeTaskQueueRequest;
import io.temporal.client.WorkflowClient;

/** The workers that the server has seen on a task queue. It lists a worker for up to five minutes after it has stopped. */
public final class Pollers {
    private Pollers() {}

    public static boolean any(WorkflowClient client, String taskQueue) {
        return client.getWorkflowServiceStubs()
                        .blockingStub()
                        .describeTaskQueue(DescribeTaskQueueRequest.newBuilder()
                                .setNamespace(client.getOptions().getNamespace())
                                .setTaskQueue(TaskQueue.newBuilder().setName(taskQueue))
                                .setTaskQueueType(TaskQueueType.TASK_QUEUE_TYPE_WORKFLOW)
                                .build())
                        .getPollersCount()
                > 0;
    }
}
