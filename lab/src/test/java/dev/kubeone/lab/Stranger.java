package dev.kubeone.lab;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import dev.kubeone.workflows.connection.RpcDeadlines;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import dev.kubeone.workflows.contract.Names;
import io.temporal.api.command.v1.Command;
import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.taskqueue.v1.TaskQueue;
import io.temporal.api.workflowservice.v1.DescribeScheduleRequest;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.WorkflowServiceGrpc.WorkflowServiceBlockingStub;
import io.temporal.client.WorkflowClient;
import java.io.IOException;
import java.util.List;

/** Another user of the machine, who has the address of a test's local server and nothing from its state directory. */
final class Stranger implements AutoCloseable {

    static final String NAMESPACE = "default";

    private final TemporalConnection connection;

    Stranger(LocalClient local) throws IOException {
        local.client("local", "start").mustSucceed();
        var address = local.json("local", "status").at("/server/address").asText();
        this.connection = TemporalConnection.open(ServerProfile.plain(address), RpcDeadlines.WORKER);
    }

    WorkflowClient client() {
        return connection.client();
    }

    WorkflowServiceBlockingStub service() {
        return connection.stubs().blockingStub();
    }

    List<HistoryEvent> history(String workflow) {
        return client().fetchHistory(workflow).getEvents();
    }

    /** Returns the bytes of the schedule of the cluster prod. */
    String schedule() {
        return service()
                .describeSchedule(DescribeScheduleRequest.newBuilder()
                        .setNamespace(NAMESPACE)
                        .setScheduleId(Names.schedule("prod"))
                        .build())
                .toByteString()
                .toString(ISO_8859_1);
    }

    /** Returns the bytes of the histories that match a visibility query. */
    String histories(String query) {
        var all = new StringBuilder();
        client().listExecutions(query)
                .map(run -> client().fetchHistory(
                                run.getExecution().getWorkflowId(),
                                run.getExecution().getRunId()))
                .forEach(run -> all.append(run.getHistory().toByteString().toString(ISO_8859_1)));
        return all.toString();
    }

    /** Takes the next workflow task, as a worker would, and completes it with a command. */
    void completeWorkflowTask(String identity, Command command) {
        var task = service()
                .pollWorkflowTaskQueue(PollWorkflowTaskQueueRequest.newBuilder()
                        .setNamespace(NAMESPACE)
                        .setTaskQueue(TaskQueue.newBuilder().setName(Names.SIMULATED_TASK_QUEUE))
                        .build());
        service()
                .respondWorkflowTaskCompleted(RespondWorkflowTaskCompletedRequest.newBuilder()
                        .setNamespace(NAMESPACE)
                        .setIdentity(identity)
                        .setTaskToken(task.getTaskToken())
                        .addCommands(command)
                        .build());
    }

    @Override
    public void close() {
        connection.close();
    }
}
