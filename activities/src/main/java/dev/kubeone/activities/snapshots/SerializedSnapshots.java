package dev.kubeone.activities.snapshots;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.snapshots.Snapshot;
import dev.kubeone.steps.snapshots.SnapshotStore;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Serializes snapshot writes per cluster. An overloaded worker can be considered dead while it is still running, and
 * then execute two attempts of the same step. Each attempt would delete the other's partial output as a leftover.
 */
public final class SerializedSnapshots implements SnapshotStore {
    private final SnapshotStore store;
    private final ConcurrentMap<String, ReentrantLock> turns = new ConcurrentHashMap<>();

    public SerializedSnapshots(SnapshotStore store) {
        this.store = store;
    }

    @Override
    public String place(String cluster, String name) {
        return store.place(cluster, name);
    }

    @Override
    public void keep(Snapshot snapshot, Content content) {
        var turn = turns.computeIfAbsent(snapshot.cluster(), cluster -> new ReentrantLock(true));
        try {
            turn.lockInterruptibly();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new OperatorException(
                    FailureKind.RUNTIME,
                    "store the snapshot " + place(snapshot.cluster(), snapshot.name()),
                    "the worker",
                    "interrupted while waiting for another attempt to store its snapshot",
                    "retry");
        }
        try {
            store.keep(snapshot, content);
        } finally {
            turn.unlock();
        }
    }

    @Override
    public List<Snapshot> list(String cluster) {
        return store.list(cluster);
    }

    @Override
    public void read(Snapshot snapshot, OutputStream sink) {
        store.read(snapshot, sink);
    }

    @Override
    public void delete(Snapshot snapshot) {
        store.delete(snapshot);
    }
}
