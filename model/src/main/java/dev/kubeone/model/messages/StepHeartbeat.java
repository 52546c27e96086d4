package dev.kubeone.model.messages;

/**
 * The heartbeat details of a running step, available by describing its activity on the Temporal server.
 *
 * @param step the step ID
 * @param says the last line of output, redacted, or ""
 * @param waitsFor what the step is waiting for, such as "node cp-1 to become Ready", or ""
 */
public record StepHeartbeat(String step, String says, String waitsFor) {}
