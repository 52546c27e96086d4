package dev.kubeone.workflows.trust;

import java.time.Instant;

/** Checks that a request was signed at about the time it was received. */
final class Freshness {
    private Freshness() {}

    /** @throws NotProvenException if the two times differ by more than {@link ProvenRuns#FRESH} */
    static void require(long issuedMs, long cameMs) {
        if (Math.abs(cameMs - issuedMs) > ProvenRuns.FRESH.toMillis()) {
            throw new NotProvenException(
                    "the request was signed at " + Instant.ofEpochMilli(issuedMs) + " and received at "
                            + Instant.ofEpochMilli(cameMs) + ", more than " + ProvenRuns.FRESH.toMinutes()
                            + " min apart; check the clocks");
        }
    }
}
