package dev.kubeone.steps.feature;

import dev.kubeone.steps.step.HostStep;

/** A host step of a feature and the phase in which it runs. */
public record OnHost(HostPhase phase, HostStep<?> step) {}
