package dev.kubeone.model.plan;

import dev.kubeone.model.failure.FailureKind;

/**
 * A condition that prevents a plan from running.
 *
 * @param guard the name of the failed guard, such as "EnoughMemory"
 * @param where the host, or "" for the cluster
 * @param why the problem, including observed values
 * @param next the suggested fix
 * @param kind determines the exit code of the refused run
 */
public record Blocker(String guard, String where, String why, String next, FailureKind kind) {

    /** Creates a blocker for a failed guard. */
    public static Blocker of(String guard, String where, String why, String next) {
        return new Blocker(guard, where, why, next, FailureKind.REFUSED_BY_GUARD);
    }

    public String sentence() {
        return (where.isEmpty() ? "" : where + ": ") + why + " → " + next;
    }
}
