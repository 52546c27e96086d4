package dev.kubeone.steps.drain;

import dev.kubeone.model.manifest.DrainPolicy;
import java.time.Duration;
import java.time.Instant;

/**
 * The escalation schedule of a blocked drain.
 *
 * @param began the start time of the drain
 */
record Escalation(DrainPolicy policy, Instant began) {

    EscalationLevel at(Instant now) {
        if (now.isBefore(endOf(EscalationLevel.WAIT))) {
            return EscalationLevel.WAIT;
        }
        if (now.isBefore(endOf(EscalationLevel.NOTIFY))) {
            return EscalationLevel.NOTIFY;
        }
        return now.isBefore(endOf(EscalationLevel.RETRY)) ? EscalationLevel.RETRY : EscalationLevel.LAST;
    }

    /** Returns the time at which a level expires. */
    Instant endOf(EscalationLevel level) {
        return switch (level) {
            case WAIT -> began.plusSeconds(policy.waitSeconds());
            case NOTIFY -> endOf(EscalationLevel.WAIT).plusSeconds(policy.notifySeconds());
            case RETRY, LAST -> endOf(EscalationLevel.NOTIFY).plusSeconds(policy.retrySeconds());
        };
    }

    /** Returns the delay before a rejected eviction is retried. */
    static Duration pause(EscalationLevel level) {
        return level == EscalationLevel.RETRY ? Duration.ofSeconds(15) : Duration.ofSeconds(3);
    }

    /** Describes the action that follows when a level expires. */
    String after(EscalationLevel level) {
        return switch (level) {
            case WAIT -> "notifying the pod owners";
            case NOTIFY -> "retrying less often";
            case RETRY, LAST ->
                switch (policy.then()) {
                    case park -> "waiting for a decision";
                    case skip -> "skipping the node";
                    case force -> "deleting the pods, forced by " + policy.forcedBy();
                };
        };
    }
}
