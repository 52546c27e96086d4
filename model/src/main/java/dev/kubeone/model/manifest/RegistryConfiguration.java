package dev.kubeone.model.manifest;

/** Overrides the registry for all images. If empty, each image uses its default registry. */
public record RegistryConfiguration(String overwriteRegistry, boolean insecureRegistry) {}
