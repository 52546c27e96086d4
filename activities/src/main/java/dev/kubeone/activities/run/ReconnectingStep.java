package dev.kubeone.activities.run;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepTime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Runs a step and reconnects if its host becomes unreachable, so that a reboot or network outage does not fail the
 * step. When the host recovers, the step's job continues or is restarted.
 */
final class ReconnectingStep {
    private static final Command HELLO = new Command("hello", "exit 0", Map.of(), Duration.ofSeconds(10));

    private final StepContext context;
    private final HostOutages absences;
    private final String host;

    ReconnectingStep(StepContext context, HostOutages absences) {
        this.context = context;
        this.absences = absences;
        this.host = context.input().target().displayName();
    }

    /** @throws HostException of kind UNREACHABLE if the host does not recover, or of another kind for other failures */
    StepResult run(Step<?> step) {
        while (true) {
            try {
                return step.run(context);
            } catch (HostException e) {
                if (e.kind() != HostException.Kind.UNREACHABLE
                        || Thread.currentThread().isInterrupted()) {
                    throw e;
                }
                awaitReturn(e);
            }
        }
    }

    private void awaitReturn(HostException absence) {
        var key = context.input().cluster() + "/" + host;
        var time = context.progress().time();
        var until = absences.until(key, time.now());
        context.progress().line(absence.getMessage());
        try {
            context.progress()
                    .await(
                            "host " + host + " to become reachable by " + StepTime.text(until),
                            Duration.between(time.now(), until),
                            this::absence);
        } catch (OperatorException e) {
            if (time.now().isBefore(until)) {
                throw e;
            }
            absences.end(key);
            throw absence;
        }
        absences.end(key);
    }

    private Optional<String> absence() {
        try {
            context.session().run(HELLO);
            return Optional.empty();
        } catch (HostException e) {
            if (e.kind() != HostException.Kind.UNREACHABLE) {
                throw e;
            }
            return Optional.of(e.getMessage());
        }
    }
}
