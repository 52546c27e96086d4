package dev.kubeone.client.run;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Obtains the public key used to encrypt secrets, either from a trusted file or from a worker. */
public final class WorkerKeys {

    private static final String ACTION = "request the worker's public key";

    private WorkerKeys() {}

    /**
     * Seals the manifest's secrets for the worker, so that it can be sent to the server.
     *
     * @param workerKey the file with the worker's public key, or ""
     */
    public static ManifestFile sealed(ManifestFile loaded, String workerKey, Server server, ConsoleContext console) {
        var named = workerKey.isEmpty() ? console.environment("KUBEONE_WORKER_KEY") : workerKey;
        return loaded.sealed(server.local() ? console.environment() : Map.of(), () -> {
            var key = named.isEmpty()
                    ? ask(server.at(loaded.manifest().site()))
                    : read(console.directory().resolve(named));
            return sealer(key, loaded.manifest().name());
        });
    }

    /** Returns the function that seals the secrets of a cluster. */
    public static UnaryOperator<String> sealer(String publicKeyset, String cluster) {
        return secret -> seal(publicKeyset, cluster, secret);
    }

    private static String seal(String publicKeyset, String cluster, String secret) {
        try {
            return ClusterSecrets.seal(publicKeyset, cluster, secret);
        } catch (SealingException cause) {
            throw new OperatorException(
                    new Failure(
                            FailureKind.CREDENTIALS,
                            "seal the manifest's secrets for the worker",
                            "",
                            cause.getMessage(),
                            "pass the worker's worker-key.pub.json to --worker-key, or omit the flag"),
                    cause);
        }
    }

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
