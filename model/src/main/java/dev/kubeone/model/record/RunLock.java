package dev.kubeone.model.record;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import java.time.Duration;
import java.time.Instant;

/**
 * The lock of a cluster, as each control plane stores it. A released lock stays, so that a run that it displaced finds out.
 *
 * @param epoch higher than that of every earlier lock
 * @param activity what the run is doing, such as "at step w-1: drain the node"
 * @param renewedAtMs makes each renewal differ from the previous one; silence is measured by the hosts' clocks
 */
public record RunLock(long epoch, Holder holder, State state, String activity, long renewedAtMs) {
    /** After this long without a renewal, another run may take the lock over. */
    public static final Duration SILENCE = Duration.ofMinutes(3);

    private static final String KEEP = "keep the cluster's lock";

    /** What the holder does with the lock. */
    public enum State {
        WORKING,
        /** The run waits for an operator. */
        WAITING,
        RELEASED
    }

    /**
     * A run that has the lock.
     *
     * @param run the ID that the run prints
     * @param execution Temporal's run ID, which only the run's own server knows
     * @param from the machine of the worker
     */
    public record Holder(String run, String execution, String verb, String by, String from, long sinceMs) {
        public String text() {
            return verb + ", started by " + by + " at " + Instant.ofEpochSecond(sinceMs / 1000) + " (run " + run
                    + ", worker on " + from + ")";
        }
    }

    public boolean isOf(String run) {
        return holder.run().equals(run);
    }

    public RunLock renewed(State now, String doing, long atMs) {
        return new RunLock(epoch, holder, now, doing, atMs);
    }

    public String text() {
        return holder.text() + (activity.isEmpty() ? "" : ", " + activity);
    }

    /** Returns the failure of a run whose lock this one has replaced. */
    public Failure displacement() {
        return lost("another run took it over: " + holder.text());
    }

    public static Failure lost(String why) {
        return new Failure(
                FailureKind.HELD_BY_ANOTHER_RUN,
                KEEP,
                "",
                why + "; this run changes nothing more",
                "check what is left to do: kubeone-client drift -m FILE");
    }

    public static boolean isLoss(Failure failure) {
        return failure.what().equals(KEEP);
    }
}
