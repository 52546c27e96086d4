package dev.kubeone.activities.snapshots;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore;
import dev.kubeone.workflows.stores.DirectoryStore;
import dev.kubeone.workflows.stores.FileStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.security.DigestOutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Stores snapshots as {@code <cluster>/<name>.db}, each with a metadata record. A snapshot is listed once its record is
 * written, which happens after its content has been verified.
 */
public final class StoredSnapshots implements SnapshotStore {
    private static final String CONTENT = ".db";
    private static final String RECORD = ".json";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    private final FileStore store;
    private final ConcurrentMap<String, ReentrantLock> locks = new ConcurrentHashMap<>();

    public StoredSnapshots(FileStore store) {
        this.store = store;
    }

    public static StoredSnapshots in(Path directory) {
        return new StoredSnapshots(DirectoryStore.ofWorker(directory));
    }

    @Override
    public String place(String cluster, String name) {
        return store.place(directory(cluster) + safe(name) + CONTENT);
    }

    /**
     * Writes one snapshot of a cluster at a time. An overloaded worker can be considered dead while it is still running, and
     * then execute two attempts of the same step. Each attempt would delete the other's partial output as a leftover.
     */
    @Override
    public Snapshot keep(String cluster, String name, Described content) {
        var what = "store the snapshot " + place(cluster, name);
        var lock = locks.computeIfAbsent(cluster, any -> new ReentrantLock(true));
        try {
            lock.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OperatorException(
                    FailureKind.RUNTIME,
                    what,
                    "the worker",
                    "interrupted while waiting for another attempt to store its snapshot",
                    "retry");
        }
        try {
            return store.using(what, () -> {
                removeIncomplete(directory(cluster));
                var written = new ArrayList<Snapshot>();
                // The first check prevents a damaged transfer from replacing a snapshot of the same name.
                store.write(
                        directory(cluster) + safe(name) + CONTENT, sink -> written.add(copyVerified(content, sink)));
                var snapshot = written.get(written.size() - 1);
                copyVerified(sink -> copy(snapshot, sink), OutputStream.nullOutputStream());
                store.write(path(snapshot, RECORD), sink -> sink.write(JSON.writeValueAsBytes(snapshot)));
                return snapshot;
            });
        } finally {
            lock.unlock();
        }
    }

    @Override
    public List<Snapshot> list(String cluster) {
        return store
                .using("list snapshots", () -> store.files(directory(cluster)).keySet())
                .stream()
                .filter(name -> name.endsWith(RECORD))
                .map(name -> record(directory(cluster) + name))
                .sorted(Comparator.comparingLong(Snapshot::takenAtMs)
                        .thenComparing(Snapshot::name)
                        .reversed())
                .toList();
    }

    @Override
    public void read(Snapshot snapshot, OutputStream sink) {
        store.using("read the snapshot " + place(snapshot.cluster(), snapshot.name()), () -> copy(snapshot, sink));
    }

    /** Deletes the record first, so that a listed snapshot always has content. */
    @Override
    public void delete(Snapshot snapshot) {
        store.using("delete an old snapshot", () -> {
            store.delete(path(snapshot, RECORD));
            store.delete(path(snapshot, CONTENT));
            return snapshot;
        });
    }

    private Snapshot record(String path) {
        return store.using(
                "read " + store.place(path),
                () -> JSON.readValue(store.read(path, InputStream::readAllBytes), Snapshot.class));
    }

    private Snapshot copy(Snapshot snapshot, OutputStream sink) throws IOException {
        store.read(path(snapshot, CONTENT), file -> file.transferTo(sink));
        return snapshot;
    }

    private Snapshot copyVerified(Described content, OutputStream sink) throws IOException {
        var digest = Sha256.create();
        var snapshot = content.writeTo(new DigestOutputStream(sink, digest));
        var found = HexFormat.of().formatHex(digest.digest());
        if (!found.equals(snapshot.sha256())) {
            throw new OperatorException(
                    FailureKind.RUNTIME,
                    "verify the stored snapshot",
                    place(snapshot.cluster(), snapshot.name()),
                    "its digest is " + found + ", expected " + snapshot.sha256() + " from " + snapshot.member(),
                    "check the disk and the network between the worker and the host, then retry");
        }
        return snapshot;
    }

    /** Removes what dead workers left behind: content without a record, and incomplete writes. */
    private void removeIncomplete(String directory) throws IOException {
        var names = store.files(directory).keySet();
        for (var name : names) {
            if (name.endsWith(CONTENT)
                    && !names.contains(name.substring(0, name.length() - CONTENT.length()) + RECORD)) {
                store.delete(directory + name);
            }
        }
        store.removeIncomplete(directory, Instant.MAX);
    }

    private static String path(Snapshot snapshot, String ending) {
        return directory(snapshot.cluster()) + safe(snapshot.name()) + ending;
    }

    private static String directory(String cluster) {
        return safe(cluster) + "/";
    }

    /** Sanitizes a name to prevent path traversal. */
    public static String safe(String name) {
        return name.replaceAll("[^A-Za-z0-9._-]", "-").replaceFirst("^\\.", "-");
    }
}
