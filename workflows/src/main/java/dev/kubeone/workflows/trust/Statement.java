package dev.kubeone.workflows.trust;

/**
 * The signed description of a request. The signature authorizes only what it describes.
 *
 * @param request {@link #START}, {@link #SCHEDULE} or {@link #DECISION}
 * @param workflow the workflow ID; for a schedule, the prefix of its firings' IDs
 * @param name the workflow type or the decision name
 * @param run the run that a decision applies to; "" for starts
 * @param input the digest of the workflow input; for a decision, the decision as JSON
 * @param nonce unique per request; for a decision, the update ID, so that it is applied only once
 * @param issuedMs the signing time, in epoch milliseconds
 * @param who the signer, as {@code user@machine}
 */
public record Statement(
        String request,
        String workflow,
        String name,
        String run,
        String input,
        String nonce,
        long issuedMs,
        String who) {
    public static final String START = "start";
    public static final String SCHEDULE = "schedule";
    public static final String DECISION = "decision";
}
