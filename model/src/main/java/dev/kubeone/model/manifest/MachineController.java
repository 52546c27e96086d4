package dev.kubeone.model.manifest;

import org.jspecify.annotations.Nullable;

/** @param deploy whether machine-controller is deployed; null until defaults are applied */
public record MachineController(@Nullable Boolean deploy) {}
