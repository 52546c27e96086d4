package dev.kubeone.steps.plan;

import java.util.Optional;

/**
 * A problem that a rule reports. Guards convert it to a blocker or a warning, and a reconcile converts it to a finding.
 *
 * @param why the observation, with values
 * @param next the suggested action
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
