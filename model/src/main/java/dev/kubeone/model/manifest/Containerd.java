package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.IMAGE;
import static dev.kubeone.model.fields.TextCheck.REGISTRY_KEY;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import java.util.Map;

/**
 * containerd settings that override the defaults.
 *
 * @param registries Mirrors and credentials per registry. {@code *} matches all other registries.
 * @param deviceOwnershipFromSecurityContext Set device ownership to the user and group of the pod's security context.
 * @param sandboxImage Image of the pod sandbox (pause) container.
 */
@Block("containerd")
public record Containerd(
        @Field(keys = REGISTRY_KEY, like = "{docker.io: {mirrors: [https://mirror.example.com]}}")
        Map<String, ContainerdRegistry> registries,

        boolean deviceOwnershipFromSecurityContext,

        @Field(
                is = IMAGE,
                shown = "the pause image of the Kubernetes version, pulled from `overwriteRegistry` if set",
                like = "registry.k8s.io/pause:3.10.1")
        String sandboxImage) {
    public Containerd {
        registries = Sorted.copyOf(registries);
    }
}
