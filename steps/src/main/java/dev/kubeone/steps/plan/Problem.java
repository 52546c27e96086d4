package dev.kubeone.steps.plan;

import java.util.Optional;

/**
 * What every rule reports. Guards turn it into a blocker or a warning, and a reconcile into a finding.
 *
 * @param why what was found, with figures
 * @param next what the operator can do about it
 */
public record Problem(String why, String next) {
    /** The remedy for a probe that failed or timed out. */
    public static final String RETRY =
            "run the command again; if this persists, check the host's load, disks and network";

    public static Optional<Problem> of(String why, String next) {
        return Optional.of(new Problem(why, next));
    }

    /** For a probe that failed or timed out, which is neither healthy nor a diagnosis. */
    public static Problem unknown(String what, String reason) {
        return new Problem("could not check " + what + ": " + reason, RETRY);
    }
}
