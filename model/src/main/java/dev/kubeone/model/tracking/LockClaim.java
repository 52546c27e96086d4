package dev.kubeone.model.tracking;

import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.plan.RunKind;
import java.util.List;

/**
 * What a worker needs to take, renew or release the lock for a run.
 *
 * @param run the ID that the run prints
 * @param epoch that of the run's lock, or 0 if it has none
 * @param controlPlanes including those that leave the cluster
 */
public record LockClaim(String cluster, RunKind kind, String run, long epoch, List<HostConfig> controlPlanes) {
    public LockClaim {
        controlPlanes = List.copyOf(controlPlanes);
    }

    public LockClaim withEpoch(long taken) {
        return new LockClaim(cluster, kind, run, taken, controlPlanes);
    }
}
