package dev.kubeone.workflows.contract;

import io.temporal.activity.ActivityInterface;

/** The activity with which a defragmentation excludes the runs of its cluster. */
@ActivityInterface
public interface DefragmentLockActivities {

    /** The failure type of a run's activity that has done nothing because of a defragmentation. The run starts it again. */
    String DEFERRED = "DeferredByDefragmentation";

    /** Fails with HELD_BY_ANOTHER_RUN unless the cluster has no open run, or one that only waits for an operator. */
    void requireNoActiveRun(String cluster);
}
