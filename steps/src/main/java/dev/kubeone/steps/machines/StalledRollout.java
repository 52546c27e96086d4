package dev.kubeone.steps.machines;

/**
 * A rollout problem that waiting does not resolve.
 *
 * @param next the suggested action
 */
public record StalledRollout(String why, String next) {}
