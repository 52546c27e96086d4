package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;

/**
 * The container runtime; containerd is the only one.
 *
 * @param containerd containerd settings.
 */
@Block("container runtime")
public record ContainerRuntime(Containerd containerd) {}
