package dev.kubeone.activities.record;

import dev.kubeone.activities.snapshots.ArchiveFiles;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.sealing.age.AgeInput;
import dev.kubeone.sealing.age.AgeOutput;
import dev.kubeone.transfer.stores.FileStore;
import dev.kubeone.workflows.connection.WorkflowJson;
import io.temporal.api.common.v1.Payload;
import io.temporal.common.converter.DataConverter;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * What the workers of a task queue keep about each cluster, next to its backups. The files are encrypted with the worker key,
 * so that write access to the store is not enough to send a request to other hosts. Every method throws {@code OperatorException}
 * if the store is unavailable, and none waits long for it, because the store may depend on the cluster that needs help.
 */
public final class ClusterStore {
    private static final Duration READ = Duration.ofSeconds(10);
    private static final Duration WRITE = Duration.ofSeconds(60);
    private static final DataConverter CONVERTER = WorkflowJson.dataConverter();

    private final FileStore store;
    private final WorkerKey key;

    /** For the current key and then each previous one. */
    private final List<String> directories;

    /** The files of a cluster. */
    record Kind<T>(String extension, Class<T> type) {
        static final Kind<KnownCluster> CLUSTER = new Kind<>(".cluster", KnownCluster.class);
        static final Kind<RunRequest> MANIFEST = new Kind<>(".manifest", RunRequest.class);
        static final Kind<RunLocks.Stored> LOCK = new Kind<>(".lock", RunLocks.Stored.class);
    }

    public ClusterStore(FileStore store, WorkerKey key, String taskQueue) {
        this.store = store;
        this.key = key;
        this.directories = key.codes("clusters of " + taskQueue).stream()
                .map(code -> "_clusters/" + code.substring(0, 16) + "/")
                .toList();
    }

    <T> Optional<T> read(Kind<T> kind, String cluster) {
        return bounded(READ, "read what is known about " + cluster, () -> {
            for (var n = 0; n < directories.size(); n++) {
                var found = read(n, kind, cluster);
                if (found.isPresent()) {
                    return found;
                }
            }
            return Optional.empty();
        });
    }

    private <T> Optional<T> read(int generation, Kind<T> kind, String cluster) throws IOException {
        var secret = secret(generation, kind, cluster);
        try {
            var payload =
                    store.read(path(generation, kind, cluster), file -> Payload.parseFrom(new AgeInput(file, secret)));
            return Optional.of(CONVERTER.fromPayload(payload, kind.type(), kind.type()));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        }
    }

    <T> void write(Kind<T> kind, String cluster, T value) {
        var payload = CONVERTER.toPayload(value).orElseThrow();
        bounded(WRITE, "store what is known about " + cluster, () -> {
            store.write(path(0, kind, cluster), file -> {
                var encrypted = new AgeOutput(file, secret(0, kind, cluster));
                payload.writeTo(encrypted);
                encrypted.finish();
            });
            return cluster;
        });
    }

    void delete(Kind<?> kind, String cluster) {
        bounded(READ, "update what is known about " + cluster, () -> {
            store.delete(path(0, kind, cluster));
            return cluster;
        });
    }

    /** Returns the clusters that have such a file. */
    List<String> clusters(Kind<?> kind) {
        return clusters(0, kind);
    }

    private List<String> clusters(int generation, Kind<?> kind) {
        return bounded(READ, "list the known clusters", () -> store.files(directories.get(generation)))
                .keySet()
                .stream()
                .filter(file -> file.endsWith(kind.extension()))
                .map(file -> file.substring(0, file.length() - kind.extension().length()))
                .toList();
    }

    /** Encrypts the files of previous worker keys with the current one, so that those keys can be deleted. */
    public void reencrypt() {
        for (var n = 1; n < directories.size(); n++) {
            for (var kind : List.of(Kind.CLUSTER, Kind.MANIFEST, Kind.LOCK)) {
                for (var cluster : clusters(n, kind)) {
                    move(n, kind, cluster);
                }
            }
        }
    }

    private <T> void move(int generation, Kind<T> kind, String cluster) {
        if (!clusters(kind).contains(cluster)) {
            read(kind, cluster).ifPresent(value -> write(kind, cluster, value));
        }
        bounded(READ, "update what is known about " + cluster, () -> {
            store.delete(path(generation, kind, cluster));
            return cluster;
        });
    }

    private String path(int generation, Kind<?> kind, String cluster) {
        return directories.get(generation) + ArchiveFiles.safe(cluster) + kind.extension();
    }

    private byte[] secret(int generation, Kind<?> kind, String cluster) {
        return key.derived(path(generation, kind, cluster)).get(generation);
    }

    private <T> T bounded(Duration limit, String what, FileStore.Work<T> work) {
        var task = new FutureTask<>(() -> store.using(what, work));
        new Daemons("cluster store").start(task);
        try {
            return task.get(limit.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException failed ? failed : new IllegalStateException(e.getCause());
        } catch (TimeoutException e) {
            task.cancel(true);
            throw unavailable(what, "the store did not respond within " + limit.toSeconds() + " s", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw unavailable(what, "the worker is stopping", e);
        }
    }

    private static OperatorException unavailable(String what, String why, Exception cause) {
        return FailureKind.RUNTIME.error(what, "", why, "check KUBEONE_SNAPSHOTS on the worker", cause);
    }
}
