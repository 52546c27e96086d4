package dev.kubeone.model.manifest;

import java.util.Map;

/** containerd settings that override the defaults. */
public record Containerd(
        Map<String, ContainerdRegistry> registries, boolean deviceOwnershipFromSecurityContext, String sandboxImage) {
    public Containerd {
        registries = registries == null ? Map.of() : Sorted.copyOf(registries);
    }
}
