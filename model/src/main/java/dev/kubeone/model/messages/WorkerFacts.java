package dev.kubeone.model.messages;

/**
 * What a run should know about the worker that carries it out.
 *
 * @param simulated whether its hosts are models, not machines
 * @param version the product's version
 * @param publicKeyset public keyset (JSON of the sealing library) that clients seal secrets for; "" in histories of
 *     workers that had none
 * @param tells whether there is somebody who is told of runs; false in histories of workers that told nobody
 * @param askedBy the principal whose signature started the run; "" where signatures are not checked, and in older
 *     histories
 * @param voucher by which workers know later that this principal has started the run, when its beginning is no longer
 *     kept; "" where signatures are not checked, and in older histories
 * @param tracksSchedules whether it has the activities that keep a cluster's schedule current; false in rehearsals and in
 *     older histories
 */
public record WorkerFacts(
        boolean simulated,
        String version,
        String publicKeyset,
        boolean tells,
        String askedBy,
        String voucher,
        boolean tracksSchedules) {
    public WorkerFacts {
        publicKeyset = publicKeyset == null ? "" : publicKeyset;
        askedBy = askedBy == null ? "" : askedBy;
        voucher = voucher == null ? "" : voucher;
    }

    /** A worker that notifies nobody. */
    public static WorkerFacts silent(boolean simulated, String version, String publicKeyset) {
        return new WorkerFacts(simulated, version, publicKeyset, false, "", "", false);
    }

    /** The same, for a run that this principal has asked for. */
    public WorkerFacts askedBy(String principal, String proof) {
        return new WorkerFacts(simulated, version, publicKeyset, tells, principal, proof, tracksSchedules);
    }
}
