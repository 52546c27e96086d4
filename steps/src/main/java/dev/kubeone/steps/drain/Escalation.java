package dev.kubeone.steps.drain;

import dev.kubeone.model.manifest.DrainPolicy;
import java.time.Duration;
import java.time.Instant;

/**
 * What a drain does as time passes without success.
 *
 * @param began when the drain began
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

    /** When the clock of a rung runs out. */
    Instant endOf(EscalationLevel rung) {
        return switch (rung) {
            case WAIT -> began.plusSeconds(policy.waitSeconds());
            case NOTIFY -> endOf(EscalationLevel.WAIT).plusSeconds(policy.notifySeconds());
            case RETRY, LAST -> endOf(EscalationLevel.NOTIFY).plusSeconds(policy.retrySeconds());
        };
    }

    /** How long nobody is asked again who has just refused. */
    static Duration pause(EscalationLevel rung) {
        return rung == EscalationLevel.RETRY ? Duration.ofSeconds(15) : Duration.ofSeconds(3);
    }

    /** What comes when the clock of a rung has run out. */
    String after(EscalationLevel rung) {
        return switch (rung) {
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
