package dev.kubeone.model.tracking;

import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.run.RunState;
import org.jspecify.annotations.Nullable;

/**
 * The input of the activities with which a run locks its cluster and writes the record.
 *
 * @param end the state in which the run finishes, or null before its first step
 */
public record RecordRequest(
        LockClaim claim,
        RecordPlan plan,
        Requester requester,

        @Nullable RunState end) {}
