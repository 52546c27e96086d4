package dev.kubeone.model.record;

import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a run found in the cluster's record and lock, and what it has to write.
 *
 * @param id the cluster's ID, or "" if the run assigns one
 * @param digest identifies the manifest on every machine
 * @param lock the newest lock on the control planes, or null
 * @param takesOver whether the run displaces the holder of that lock
 * @param controlPlanes the display names of the reachable ones, including those that leave
 * @param unmarked the display names of the reachable hosts that lack the ID
 * @param applies whether the run's manifest becomes the applied one
 * @param outdated whether the run has something to record even if it has no steps
 * @param recipients those for a record that has none
 */
@RecordBuilder
public record RecordPlan(
        String id,
        String digest,
        Origin origin,
        @Nullable RunLock lock,
        boolean takesOver,
        List<String> controlPlanes,
        List<String> unmarked,
        boolean applies,
        boolean outdated,
        List<String> recipients) {

    /** Where the cluster comes from. */
    public enum Origin {
        /** The run installs it. */
        NEW,
        EXISTING,
        /** Another tool created it, and nothing is recorded on its hosts until it is adopted. */
        UNMANAGED
    }

    public RecordPlan {
        controlPlanes = List.copyOf(controlPlanes);
        unmarked = List.copyOf(unmarked);
        recipients = List.copyOf(recipients);
    }

    public long epoch() {
        return lock == null ? 0 : lock.epoch();
    }
}
