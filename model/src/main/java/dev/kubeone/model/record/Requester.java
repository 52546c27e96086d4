package dev.kubeone.model.record;

/**
 * Who a plan is for.
 *
 * @param run the ID that the run prints
 * @param by the signer, or user@machine
 * @param scheduled whether a schedule started the run
 */
public record Requester(String run, String by, boolean planOnly, boolean scheduled) {}
