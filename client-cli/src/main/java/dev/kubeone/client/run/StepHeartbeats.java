package dev.kubeone.client.run;

import dev.kubeone.model.messages.StepHeartbeat;
import dev.kubeone.model.run.RunState;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.run.StepStatus;
import io.temporal.api.workflow.v1.PendingActivityInfo;
import io.temporal.common.converter.DataConverter;
import io.temporal.common.converter.DataConverterException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Adds to a status what its running steps say of themselves; the server knows it from their heartbeats. */
final class StepHeartbeats {
    private static final String ATTEMPT = "attempt ";
    private static final Said NOTHING = new Said("", false);

    private final Map<String, Said> saidByStep = new HashMap<>();

    /** @param telling whether it is worth the run's own line: the step waits, or is tried again */
    private record Said(String text, boolean telling) {}

    StepHeartbeats(List<PendingActivityInfo> activities, DataConverter converter) {
        activities.forEach(activity ->
                sign(activity, converter).ifPresent(sign -> saidByStep.put(sign.step(), said(activity, sign))));
    }

    RunStatus into(RunStatus status) {
        var steps = status.steps().stream().map(this::into).toList();
        return status.with(
                status.state() == RunState.RUNNING ? waiting(status.waitingFor(), steps) : status.waitingFor(), steps);
    }

    private StepStatus into(StepStatus step) {
        var said = said(step);
        return said.text().isEmpty() ? step : step.saying(said.text());
    }

    private Said said(StepStatus step) {
        return step.state() == StepState.RUNNING ? saidByStep.getOrDefault(step.id(), NOTHING) : NOTHING;
    }

    /** Steps that wait for something, or are tried again, say so; of the others it is enough that they run. */
    private String waiting(String otherwise, List<StepStatus> steps) {
        var waits = steps.stream()
                .filter(step -> said(step).telling())
                .map(step ->
                        step.host() + ": " + step.title() + (step.message().isEmpty() ? "" : ": " + step.message()))
                .collect(Collectors.joining("; "));
        return waits.isEmpty() ? otherwise : waits;
    }

    private static Said said(PendingActivityInfo activity, StepHeartbeat sign) {
        return new Said(text(activity, sign), !sign.waitsFor().isEmpty() || activity.getAttempt() > 1);
    }

    /** Of a later attempt, which it is; and why the one before failed, until this one says something itself. */
    private static String text(PendingActivityInfo activity, StepHeartbeat sign) {
        if (activity.getAttempt() <= 1) {
            return sign.says();
        }
        var attempt = ATTEMPT + activity.getAttempt();
        if (!sign.says().isEmpty()) {
            return attempt + ": " + sign.says();
        }
        var failure = activity.getLastFailure().getMessage();
        return failure.isEmpty() ? attempt : attempt + " after \"" + failure + "\"";
    }

    /** The id of the step that an activity carries out, once it has said so. */
    static Optional<String> step(PendingActivityInfo activity, DataConverter converter) {
        return sign(activity, converter).map(StepHeartbeat::step);
    }

    private static Optional<StepHeartbeat> sign(PendingActivityInfo activity, DataConverter converter) {
        try {
            return activity.getHeartbeatDetails().getPayloadsCount() == 0
                    ? Optional.empty()
                    : Optional.ofNullable(converter.fromPayloads(
                            0, Optional.of(activity.getHeartbeatDetails()), StepHeartbeat.class, StepHeartbeat.class));
        } catch (DataConverterException unread) {
            // Heartbeats of activities that are no steps, or of workers of another version.
            return Optional.empty();
        }
    }
}
