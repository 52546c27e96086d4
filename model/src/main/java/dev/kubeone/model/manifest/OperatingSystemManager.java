package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import org.jspecify.annotations.Nullable;

/**
 * @param deploy Deploy operating-system-manager, which configures dynamic workers.
 * @param enableNonRootDeviceOwnership Set device ownership on workers to the pod's user.
 */
@Block("operating-system-manager")
public record OperatingSystemManager(
        @Field(shown = "same as `machineController.deploy`", like = "true") @Nullable
        Boolean deploy,

        boolean enableNonRootDeviceOwnership) {}
