package dev.kubeone.model.run;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.Subject;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One step of a run.
 *
 * @param startedAtMs when it was first started, epoch milliseconds, or 0
 * @param endedAtMs when it ended, or 0
 * @param hostMs time that commands on the host took in the attempt that succeeded, in milliseconds
 * @param message its result in a few words, why it is parked, or what holds it back: "waits for cp-1: kubeadm init"
 * @param failure the last failure of a parked step, else null
 * @param kind what it is for; runs of older versions have none: their gates are told by their names
 * @param subject what it is about; runs of older versions have none
 * @param warnings what a step that succeeded reports for the closing summary
 */
@RecordBuilder
public record StepStatus(
        String id,
        String name,
        String host,
        String title,
        StepState state,
        long startedAtMs,
        long endedAtMs,
        long hostMs,
        String message,
        boolean skippable,
        @Nullable Failure failure,
        StepKind kind,
        Subject subject,
        @JsonInclude(JsonInclude.Include.NON_EMPTY) List<String> warnings) {

    public StepStatus {
        kind = kind == null ? StepKind.ofOlder(name) : kind;
        subject = subject == null ? Subject.ofHost(host) : subject;
        warnings = warnings == null ? List.of() : List.copyOf(warnings);
    }

    /** The same step with another message. */
    public StepStatus saying(String other) {
        return toBuilder().message(other).build();
    }

    /** Starts a variation of this status: what is not said stays. */
    public StepStatusBuilder toBuilder() {
        return StepStatusBuilder.builder(this);
    }
}
