package dev.kubeone.model.messages;

/**
 * Information about the worker that executes a run.
 *
 * @param simulated whether its hosts are simulated
 * @param version the product version
 * @param publicKeyset the JSON public keyset for which clients seal secrets; "" in histories of workers without one
 * @param tells whether notifications are configured; false in histories of workers without notifications
 * @param askedBy the principal who signed the request; "" if signatures are not checked
 * @param voucher proves that the principal started the run after the start event is no longer available; "" if
 *     signatures are not checked
 * @param tracksSchedules whether it has the activities that update a cluster's schedule; false in rehearsals
 */
public record WorkerFacts(
        boolean simulated,
        String version,
        String publicKeyset,
        boolean tells,
        String askedBy,
        String voucher,
        boolean tracksSchedules) {

    /** Creates the facts for a worker without notifications. */
    public static WorkerFacts silent(boolean simulated, String version, String publicKeyset) {
        return new WorkerFacts(simulated, version, publicKeyset, false, "", "", false);
    }

    /** Returns a copy for a run requested by the given principal. */
    public WorkerFacts askedBy(String principal, String proof) {
        return new WorkerFacts(simulated, version, publicKeyset, tells, principal, proof, tracksSchedules);
    }
}
