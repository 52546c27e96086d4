package dev.kubeone.model.fleet;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A cluster in a rollout.
 *
 * @param detail what it is waiting for, or why it failed; may be ""
 * @param runId the Temporal run ID of its latest run in this rollout, or ""
 * @param plan null until it is planned
 * @param runAwaitsOperator whether its run was parked, paused or awaiting approval when the rollout last checked
 */
public record ClusterProgress(
        String cluster,
        String site,
        State state,
        String detail,
        String runId,
        @Nullable PlanSummary plan,
        boolean runAwaitsOperator) {
    public enum State {
        PENDING,
        PLANNING,
        PLANNED,
        RUNNING,
        /** A step of its run has failed and awaits a decision. */
        PARKED,
        /** Its run has succeeded, and no check since has found a fault. */
        SOAKING,
        UNHEALTHY,
        /** Its health could not be checked. */
        UNKNOWN,
        DONE,
        FAILED,
        SKIPPED;

        /** Whether it counts against the failure budget. */
        public boolean failing() {
            return this == PARKED || this == UNHEALTHY || this == UNKNOWN || this == FAILED;
        }

        public String word() {
            return name().toLowerCase(Locale.ROOT);
        }
    }
}
