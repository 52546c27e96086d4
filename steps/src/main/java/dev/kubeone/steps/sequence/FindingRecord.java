package dev.kubeone.steps.sequence;

/**
 * The record of a finding that is stored in the cluster.
 *
 * @param since when it was first found, in epoch milliseconds
 * @param notified whether a notification was delivered
 */
public record FindingRecord(long since, boolean notified) {

    public FindingRecord asNotified() {
        return new FindingRecord(since, true);
    }
}
