package dev.kubeone.client.run;

import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Obtains the public key used to encrypt secrets, either from a trusted file or from a worker. */
public final class WorkerKeys {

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
        var facts = WorkerRequest.start(server, WorkflowTypes.WORKER_KEY, ACTION, "", null)
                .result(WorkerFacts.class);
        if (facts.publicKeyset().isEmpty()) {
            throw new OperatorException(
                    FailureKind.HOST_UNREACHABLE,
                    ACTION,
                    "",
                    "the worker is an older version that has no key",
                    "upgrade the worker to the version of this client");
        }
        return facts.publicKeyset();
    }
}
