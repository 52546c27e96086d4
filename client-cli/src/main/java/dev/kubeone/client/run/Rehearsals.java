package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RehearsalRequest;
import dev.kubeone.model.rehearsal.Rehearsal;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.RehearseWorkflow;
import dev.kubeone.workflows.contract.RunSummary;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs rehearsals on a worker. */
public final class Rehearsals {
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Server server;

    public Rehearsals(Server server) {
        this.server = server;
    }

    /** Starts a rehearsal and waits for its result. */
    public Rehearsal rehearse(RehearsalRequest request) {
        var cluster = request.run().manifest().name();
        var workflow = server.client().newWorkflowStub(RehearseWorkflow.class, options(request, cluster));
        var untyped = WorkflowStub.fromTyped(workflow);
        untyped.start(request);
        try {
            return untyped.getResult(LONGEST.toSeconds(), TimeUnit.SECONDS, Rehearsal.class);
        } catch (WorkflowFailedException cause) {
            throw TemporalFailures.explain("rehearse", cluster, cause);
        } catch (TimeoutException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.HOST_UNREACHABLE,
                            "rehearse",
                            cluster,
                            "timed out after " + LONGEST.toMinutes() + " min waiting for the result",
                            "check that a worker is running: kubeone-client local status"),
                    cause);
        }
    }

    // The workflow times out with the client.
    private WorkflowOptions options(RehearsalRequest request, String cluster) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(
                        Names.rehearsalWorkflow(cluster, UUID.randomUUID().toString()))
                .setTaskQueue(server.taskQueue())
                .setWorkflowExecutionTimeout(LONGEST)
                .setStaticSummary("Rehearse: " + RunSummary.line(request.kind(), request.run()))
                .build();
    }
}
