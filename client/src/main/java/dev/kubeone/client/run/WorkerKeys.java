package dev.kubeone.client.run;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.client.server.Server;
import dev.kubeone.manifests.loading.ManifestFile;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.SealingException;
import dev.kubeone.workflows.trust.WorkflowTypes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;

/** Obtains the public key used to encrypt secrets, either from a trusted file or from a worker. */
public final class WorkerKeys {

    private static final String ACTION = "request the worker's public key";

    private WorkerKeys() {}

    /**
     * Seals the manifest's secrets, files and Helm values for the worker, so that it can be sent to the server.
     *
     * @param workerKey the file with the worker's public key, or ""
     */
    public static ManifestFile sealed(ManifestFile loaded, String workerKey, Server server, ConsoleContext console) {
        var seal = sealer(loaded.manifest(), workerKey, server, console);
        var file = loaded.sealed(
                server.local() ? console.environment() : Map.of(), () -> secret -> seal.apply(secret.getBytes(UTF_8)));
        return file.with(new UserContent(file.manifest(), file.files()).sealed(seal));
    }

    /** Returns the function that seals for a cluster's worker. It obtains the key at its first use. */
    public static Function<byte[], String> sealer(
            KubeOneCluster manifest, String workerKey, Server server, ConsoleContext console) {
        var named = workerKey.isEmpty() ? console.environment("KUBEONE_WORKER_KEY") : workerKey;
        var keys = new HashMap<String, String>();
        Function<String, String> obtain = file -> file.isEmpty()
                ? ask(server.at(manifest.site()))
                : read(console.directory().resolve(file));
        return secret -> seal(keys.computeIfAbsent(named, obtain), manifest.name(), secret);
    }

    private static String seal(String publicKeyset, String cluster, byte[] secret) {
        try {
            return ClusterSecrets.seal(publicKeyset, cluster, secret);
        } catch (SealingException cause) {
            throw FailureKind.CREDENTIALS.error(
                    "seal the manifest's secrets for the worker",
                    "",
                    cause.getMessage(),
                    "pass the worker's worker-key.pub.json to --worker-key, or omit the flag",
                    cause);
        }
    }

    /** Reads a public keyset from a file, such as the worker's {@code worker-key.pub.json}. */
    public static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException cause) {
            throw FailureKind.CREDENTIALS.error(
                    "read the worker's public key",
                    file.toString(),
                    "the file is not readable (" + cause.getClass().getSimpleName() + ")",
                    "set --worker-key to the worker's worker-key.pub.json, or omit the flag",
                    cause);
        }
    }

    /** Requests the public keyset from a worker. In local mode, reads it from the state directory. */
    public static String ask(Server server) {
        return server.localWorkers().map(Server.LocalWorkers::publicKeyset).orElseGet(() -> request(server));
    }

    private static String request(Server server) {
        return WorkerRequest.start(server, WorkflowTypes.WORKER_KEY, ACTION, "", null)
                .result(WorkerFacts.class)
                .publicKeyset();
    }
}
