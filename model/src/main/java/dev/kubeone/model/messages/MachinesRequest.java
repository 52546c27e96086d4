package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.ManifestRequest;

/**
 * Requests a cluster's machines, optionally after changing a MachineDeployment.
 *
 * @param machineDeployment the MachineDeployment to change, or ""
 * @param replicas the desired number of machines when scaling
 */
public record MachinesRequest(KubeOneCluster manifest, Change change, String machineDeployment, int replicas)
        implements ManifestRequest {

    /** The change to make before listing the machines. */
    public enum Change {
        NONE,
        SCALE,
        /** Replaces every machine with a new one that has the same configuration. */
        ROLLOUT,
        PAUSE,
        RESUME
    }
}
