package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fleet.Survey;
import dev.kubeone.model.manifest.ManifestRequest;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.trust.WorkflowDescriptor;
import io.temporal.client.WorkflowExecutionAlreadyStarted;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/**
 * A started workflow that is not a run, and whose result the client waits for as long as the workflow can take.
 *
 * @param what the action, as a verb phrase such as "fetch the CAs and keys"
 * @param cluster "" if it concerns none
 */
public record WorkerRequest(Server server, WorkflowStub stub, String what, String cluster, Duration limit) {
    /**
     * @param input null for a workflow without input
     * @throws OperatorException if the workflow's lock is taken, or its site is offline
     */
    public static <I> WorkerRequest start(
            Server server, WorkflowDescriptor<I> type, String what, String cluster, @Nullable I input) {
        var limit = type.timeout().apply(input);
        var workers = input instanceof ManifestRequest request
                ? server.at(request.manifest().site())
                : server;
        var site = Names.siteOf(workers.taskQueue());
        if (workers.siteIsOffline()) {
            throw FailureKind.HOST_UNREACHABLE.error(
                    what,
                    cluster,
                    Survey.offline(site),
                    "start a worker with KUBEONE_SITE=" + site + ", or correct the site's name");
        }
        var options = WorkflowOptions.newBuilder()
                .setWorkflowId(type.newId(cluster, input))
                .setTaskQueue(workers.taskQueue())
                .setWorkflowExecutionTimeout(limit)
                .setStaticSummary(cluster.isEmpty() ? what : cluster + ": " + what)
                .build();
        var stub = server.client().newUntypedWorkflowStub(type.type(), options);
        try {
            stub.start(type.input() == Void.class ? new Object[0] : new Object[] {input});
        } catch (WorkflowExecutionAlreadyStarted cause) {
            throw FailureKind.HELD_BY_ANOTHER_RUN.error(
                    what, cluster, "an earlier request is still in progress", "retry when it has finished", cause);
        }
        return new WorkerRequest(server, stub, what, cluster, limit);
    }

    /** @throws OperatorException if the workflow fails or no worker responds in time */
    public <R> R result(Class<R> type) {
        return result(type, limit).orElseThrow(this::unanswered);
    }

    /** Returns empty if the workflow is still open after the wait. */
    <R> Optional<R> result(Class<R> type, Duration wait) {
        return server.await(() -> poll(type, wait));
    }

    private <R> Optional<R> poll(Class<R> type, Duration wait) {
        try {
            var result = stub.getResult(wait.toSeconds(), TimeUnit.SECONDS, type);
            server.localWorkers().ifPresent(workers -> workers.requireOwn(stub.getExecution()));
            return Optional.of(result);
        } catch (WorkflowFailedException cause) {
            throw TemporalFailures.explain(what, cluster, cause);
        } catch (TimeoutException stillOpen) {
            return Optional.empty();
        }
    }

    OperatorException unanswered() {
        return FailureKind.HOST_UNREACHABLE.error(
                what,
                cluster,
                "no worker responded within " + limit.toSeconds() + " s",
                "check that a worker of this version is running: kubeone-client local status");
    }
}
