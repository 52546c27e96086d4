package dev.kubeone.model.manifest;

import org.jspecify.annotations.Nullable;

/**
 * @param deploy whether operating-system-manager is deployed; null until defaults are applied
 * @param enableNonRootDeviceOwnership whether devices on workers are owned by the pod's user
 */
public record OperatingSystemManager(@Nullable Boolean deploy, boolean enableNonRootDeviceOwnership) {}
