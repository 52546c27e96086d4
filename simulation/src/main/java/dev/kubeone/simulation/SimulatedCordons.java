package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.Cordon;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Map;

/** Tracks which simulated nodes are cordoned and when their drains started. */
record SimulatedCordons(SimulatedApiStore store) {
    boolean closed(String node) {
        return store.drains().closed().containsKey(node);
    }

    /** Applies a cordon with these annotations. */
    Cordon cordon(String node, String drain, Map<String, String> annotations) {
        var ours = !closed(node) || annotations.containsKey(Cordon.CORDONED);
        return new Cordon(ours, !closed(node), began(annotations.getOrDefault(Cordon.DRAINING, ""), drain));
    }

    void close(String node) {
        store.changeDrains(record -> record.closing(node));
    }

    boolean open(String node, Map<String, String> annotations) {
        var ours = closed(node) && annotations.containsKey(Cordon.CORDONED);
        if (ours) {
            store.changeDrains(record -> record.opening(node));
        }
        return ours;
    }

    private Instant began(String note, String drain) {
        try {
            return note.startsWith(drain + " ")
                    ? Instant.parse(note.substring(drain.length() + 1))
                    : Instant.ofEpochMilli(store.nowMs()).truncatedTo(ChronoUnit.SECONDS);
        } catch (DateTimeParseException e) {
            throw new IllegalStateException("the annotation \"" + note + "\" must contain a time", e);
        }
    }
}
