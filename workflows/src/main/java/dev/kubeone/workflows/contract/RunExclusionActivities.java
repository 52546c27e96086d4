package dev.kubeone.workflows.contract;

import io.temporal.activity.ActivityInterface;

/** The activities with which a request that changes a cluster excludes its runs. */
@ActivityInterface
public interface RunExclusionActivities {

    /** The failure type of a run's activity that has done nothing because of such a request. The run starts it again. */
    String DEFERRED = "DeferredByDefragmentation";

    /** Fails with HELD_BY_ANOTHER_RUN unless the cluster has no open run, or one that only waits for an operator. */
    void requireNoActiveRun(String cluster);

    /** Like {@link #requireNoActiveRun}, but only for a run whose plan has a step for a MachineDeployment. */
    void requireNoRunOnMachines(String cluster);
}
