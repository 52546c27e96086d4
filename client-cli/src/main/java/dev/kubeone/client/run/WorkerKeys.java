package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.workflows.contract.Names;
import dev.kubeone.workflows.contract.WorkerKeyWorkflow;
import io.temporal.client.WorkflowFailedException;
import io.temporal.client.WorkflowOptions;
import io.temporal.client.WorkflowStub;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Obtains the public key used to encrypt secrets, either from a trusted file or from a worker. */
public final class WorkerKeys {
    private static final Duration LONGEST = Duration.ofMinutes(2);
    private static final String ACTION = "request the worker's public key";

    private WorkerKeys() {}

    /** Reads a public keyset from a file, such as the worker's {@code worker-key.pub.json}. */
    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.CREDENTIALS,
                            "read the worker's public key",
                            file.toString(),
                            "the file is not readable (" + cause.getClass().getSimpleName() + ")",
                            "set --worker-key to the worker's worker-key.pub.json, or omit the flag"),
                    cause);
        }
    }

    /** Requests the public keyset from a worker. */
    public static String ask(Server server) {
        var workflow =
                WorkflowStub.fromTyped(server.client().newWorkflowStub(WorkerKeyWorkflow.class, options(server)));
        workflow.start();
        try {
            var facts = workflow.getResult(LONGEST.toSeconds(), TimeUnit.SECONDS, WorkerFacts.class);
            if (facts.publicKeyset().isEmpty()) {
                throw failure(
                        "the worker is an older version that has no key",
                        "upgrade the worker to the version of this client",
                        null);
            }
            return facts.publicKeyset();
        } catch (WorkflowFailedException cause) {
            throw TemporalFailures.explain(ACTION, "", cause);
        } catch (TimeoutException cause) {
            throw failure(
                    "no worker responded within " + LONGEST.toSeconds() + " s",
                    "check that a worker is running: kubeone-client local status",
                    cause);
        }
    }

    private static OperatorException failure(String why, String next, @Nullable Throwable cause) {
        return new OperatorException(new Failure(FailureKind.HOST_UNREACHABLE, ACTION, "", why, next), cause);
    }

    private static WorkflowOptions options(Server server) {
        return WorkflowOptions.newBuilder()
                .setWorkflowId(Names.workerKeyWorkflow(UUID.randomUUID().toString()))
                .setTaskQueue(server.taskQueue())
                .setWorkflowExecutionTimeout(LONGEST)
                .setStaticSummary("Get the public key for encrypting secrets")
                .build();
    }
}
