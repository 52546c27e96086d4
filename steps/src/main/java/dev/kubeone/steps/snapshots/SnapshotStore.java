package dev.kubeone.steps.snapshots;

import java.io.IOException;
import java.io.OutputStream;
import java.util.List;

/**
 * Stores snapshots outside the cluster's hosts, readable only by the worker. Every method throws {@code
 * OperatorException} if the store is unavailable. Snapshots can be large and must be streamed, never loaded into
 * memory.
 */
public interface SnapshotStore {

    /** Returns the location of a snapshot for display to an operator. The snapshot does not have to exist. */
    String place(String cluster, String name);

    /**
     * Writes a snapshot and verifies it by reading it back. The snapshot is listed only after this method returns.
     * Partial data from a failed call is removed or overwritten later.
     */
    default void keep(Snapshot snapshot, Content content) {
        keep(snapshot.cluster(), snapshot.name(), sink -> {
            content.writeTo(sink);
            return snapshot;
        });
    }

    /** The same for a snapshot whose metadata is known only after its content has been read. */
    Snapshot keep(String cluster, String name, Described content);

    /** The verified snapshots of a cluster, newest first. */
    List<Snapshot> list(String cluster);

    /** Streams the snapshot to the sink. */
    void read(Snapshot snapshot, OutputStream sink);

    void delete(Snapshot snapshot);

    /** Writes a snapshot's content, and then returns its metadata. */
    @FunctionalInterface
    interface Described {
        Snapshot writeTo(OutputStream sink) throws IOException;
    }

    /** The source of a snapshot's content. */
    @FunctionalInterface
    interface Content {
        void writeTo(OutputStream sink) throws IOException;
    }
}
