package dev.kubeone.model.messages;

/**
 * What a running step says of itself, with its heartbeats, to anyone who asks the server for the activity.
 *
 * @param step the step's id
 * @param says its last line, redacted, or ""
 * @param waitsFor what it waits for, such as "node cp-1 to become Ready", or "" while it works
 */
public record StepHeartbeat(String step, String says, String waitsFor) {}
