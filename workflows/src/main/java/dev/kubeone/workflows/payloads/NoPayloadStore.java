package dev.kubeone.workflows.payloads;

import dev.kubeone.model.failure.FailureKind;
import java.util.List;

/** Used when no store is configured. Rejects payloads that are too large for a history. */
final class NoPayloadStore implements PayloadStore {
    private static final String NEXT =
            "set KUBEONE_PAYLOADS on all clients and workers, restart the worker, then retry";

    @Override
    public void put(Key key, byte[] bytes) {
        throw FailureKind.USAGE.error(
                "send " + bytes.length / 1_000 + " KB to the Temporal server",
                "",
                "the payload size limit is " + LargePayloads.MOST_INLINE / 1_000
                        + " KB and no payload store is configured",
                NEXT);
    }

    @Override
    public byte[] get(Key key) {
        throw FailureKind.USAGE.error(
                "read a payload of " + key.owner(),
                "",
                "it is in a payload store, but none is configured for this process",
                NEXT);
    }

    @Override
    public List<String> owners() {
        return List.of();
    }

    @Override
    public List<Kept> of(String owner) {
        return List.of();
    }

    @Override
    public void remove(Key key) {
        // Nothing is stored.
    }
}
