package dev.kubeone.workflows.payloads;

import java.time.Instant;
import java.util.List;

/**
 * Stores payloads that are too large for a history. All clients and workers of a Temporal server share one store. Every
 * method reports store errors as a {@link dev.kubeone.model.failure.OperatorException}.
 */
public interface PayloadStore {
    /**
     * Identifies a payload.
     *
     * @param owner the ID of the workflow that it belongs to
     * @param sha256 the hex digest of its bytes
     */
    record Key(String owner, String sha256) {}

    /** A stored payload and the time of its last write. */
    record Kept(Key key, Instant putAt) {}

    /** Stores the bytes, or only updates the timestamp if they are already stored. */
    void put(Key key, byte[] bytes);

    byte[] get(Key key);

    /** Returns the IDs of the workflows that have stored payloads. */
    List<String> owners();

    List<Kept> of(String owner);

    void remove(Key key);
}
