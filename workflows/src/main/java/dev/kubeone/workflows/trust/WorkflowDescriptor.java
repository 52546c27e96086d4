package dev.kubeone.workflows.trust;

import dev.kubeone.workflows.contract.Names;
import java.time.Duration;
import java.util.UUID;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What clients and workers must agree on about a workflow type. Role, timeout and lock can depend on the input, and none has a default.
 *
 * @param contract the workflow's interface, whose simple name is the type
 * @param input {@code Void} for a workflow without input
 * @param prefix the first part of the IDs of workflows that take no lock
 * @param role the role that must sign the start
 * @param timeout when the workflow expires, so that an abandoned request is not executed later; zero for never
 */
public record WorkflowDescriptor<I>(
        Class<?> contract,
        Class<I> input,
        String prefix,
        Function<I, Role> role,
        Function<I, Duration> timeout,
        Function<I, Lock> lock) {
    /** A lock is a workflow ID, of which the server allows one open workflow. */
    public enum Lock {
        NONE,
        /** Excludes the cluster's other runs. */
        CLUSTER,
        /** Excludes other defragmentations. Runs wait for it. */
        DEFRAGMENTATION,
        /** Excludes other changes to MachineDeployments. The steps of a run that change machines wait for it. */
        MACHINES,
        /** The server skips a firing while the previous one is open. */
        SCHEDULE,
        /** Excludes the fleet's other rollouts. */
        FLEET
    }

    public String type() {
        return contract.getSimpleName();
    }

    /** @param cluster "" for a request that concerns no cluster */
    public String newId(String cluster, @Nullable I request) {
        return switch (lock.apply(request)) {
            case NONE -> prefix + (cluster.isEmpty() ? "" : "/" + cluster) + "/" + UUID.randomUUID();
            case CLUSTER -> Names.clusterWorkflow(cluster);
            case DEFRAGMENTATION -> Names.defragmentWorkflow(cluster);
            case MACHINES -> Names.machinesChange(cluster);
            case SCHEDULE -> prefix + "/" + cluster;
            case FLEET -> Names.rollout(cluster);
        };
    }

    Role roleOf(@Nullable Object request) {
        return role.apply(input.cast(request));
    }
}
