package dev.kubeone.client.run;

/**
 * A repeated attempt of a step.
 *
 * @param atMs the start time in epoch milliseconds
 * @param what the host and the step
 * @param attempt the attempt number, starting at 2
 * @param before why the previous attempt failed, or "" if unknown
 */
public record Retry(long atMs, String what, int attempt, String before) {}
