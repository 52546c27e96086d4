package dev.kubeone.workflows.contract;

import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.model.tracking.LookupAnswer;
import dev.kubeone.model.tracking.LookupRequest;
import dev.kubeone.model.tracking.RecordRequest;
import io.temporal.activity.ActivityInterface;

/** The activities that lock a cluster on its control planes, write its record, and look up what the worker knows about it. */
@ActivityInterface
public interface RecordActivities {
    /**
     * Takes the lock with the claim's epoch. Workers renew it while the run is open.
     *
     * @return false if another run has taken the lock since the plan's observation
     */
    boolean lockCluster(RecordRequest request);

    /** Writes the record on the control planes, and the worker's copy with the calling run's manifest. */
    void writeRecord(RecordRequest request);

    void unlockCluster(LockClaim claim);

    LookupAnswer lookUpCluster(LookupRequest request);
}
