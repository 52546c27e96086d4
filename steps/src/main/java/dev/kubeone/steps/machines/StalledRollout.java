package dev.kubeone.steps.machines;

/**
 * What does not end by waiting.
 *
 * @param next what a person can do
 */
public record StalledRollout(String why, String next) {}
