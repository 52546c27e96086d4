package dev.kubeone.model.run;

/**
 * A decision that an operator made during a run.
 *
 * @param atMs epoch milliseconds
 * @param who user@machine, as reported by the client
 * @param what "approve", "pause", "resume", "retry", "skip", "force", "set max-unavailable" or "cancel"
 * @param about a step ID, plan hash, plan part, limit or reason; may be ""
 */
public record Decision(long atMs, String who, String what, String about) {}
