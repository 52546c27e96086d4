package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A short workflow that does not lock the cluster, and whose result the client waits for.
 *
 * @param workflow the workflow's interface
 * @param prefix the first part of the workflow ID
 * @param what the action, as a verb phrase such as "fetch the CAs and keys"
 * @param limit how long to wait; the workflow times out with the client, so that it is not executed later
 */
public record WorkerRequest(Class<?> workflow, String prefix, String what, Duration limit) {
    /** @throws OperatorException if the workflow fails or no worker responds in time */
    public <R> R send(Server server, String cluster, Object request, Class<R> result) {
        return result(start(server, cluster, request), cluster, result);
    }

    /** Starts the request, unless a workflow with this ID is open. */
    WorkflowStub startExclusively(Server server, String cluster, String id, Object request) {
        try {
            return start(server, cluster, id, request);
        } catch (WorkflowExecutionAlreadyStarted cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.HELD_BY_ANOTHER_RUN,
                            what,
                            cluster,
                            "an earlier request is still in progress",
                            "retry when it has finished"),
                    cause);
        }
    }

    /** Starts the request without waiting for its {@link #result}. */
    WorkflowStub start(Server server, String cluster, Object request) {
        return start(server, cluster, prefix + "/" + cluster + "/" + UUID.randomUUID(), request);
    }

    private WorkflowStub start(Server server, String cluster, String id, Object request) {
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId(id)
                .setTaskQueue(server.taskQueue())
                .setWorkflowExecutionTimeout(limit)
                .setStaticSummary(cluster + ": " + what)
                .build();
        var stub = WorkflowStub.fromTyped(server.client().newWorkflowStub(workflow, options));
        stub.start(request);
        return stub;
    }

    <R> R result(WorkflowStub stub, String cluster, Class<R> result) {
        try {
            return stub.getResult(limit.toSeconds(), TimeUnit.SECONDS, result);
        } catch (WorkflowFailedException cause) {
            throw TemporalFailures.explain(what, cluster, cause);
        } catch (TimeoutException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.HOST_UNREACHABLE,
                            what,
                            cluster,
                            "no worker responded within " + limit.toSeconds() + " s",
                            "check that a worker of this version is running: kubeone-client local status"),
                    cause);
        }
    }
}
