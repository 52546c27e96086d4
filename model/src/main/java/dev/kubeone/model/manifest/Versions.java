package dev.kubeone.model.manifest;

/** The desired Kubernetes version, without a leading v. */
public record Versions(String kubernetes) {}
