package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.REGISTRY;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;

/**
 * Overrides the registry for all images. If empty, each image uses its default registry.
 *
 * @param overwriteRegistry Registry to pull all images from.
 * @param insecureRegistry Allow plain HTTP or an untrusted certificate for this registry.
 */
@Block("registry configuration")
public record RegistryConfiguration(
        @Field(is = REGISTRY, like = "registry.example.com:5000")
        String overwriteRegistry,

        boolean insecureRegistry) {}
