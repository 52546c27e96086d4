package dev.kubeone.steps.kubernetes;

import java.time.Instant;

/**
 * The result of cordoning a node.
 *
 * @param ours whether kubeone cordoned it; a pre-existing cordon is kept after the drain
 * @param now whether this call cordoned it
 * @param since the start time of the drain
 */
public record Cordon(boolean ours, boolean now, Instant since) {
    /** Node annotation with the run and step that cordoned the node. */
    public static final String CORDONED = "kubeone.io/cordoned-by";

    /** Node annotation with the drain's ID and start time, so that its timers survive a worker restart. */
    public static final String DRAINING = "kubeone.io/draining";
}
