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

/** Adds the progress of running steps to a status. The server provides it from activity heartbeats. */
final class StepHeartbeats {
    private static final String ATTEMPT = "attempt ";
    private static final Progress NOTHING = new Progress("", false);

    private final Map<String, Progress> progressByStep = new HashMap<>();

    /**
     * @param notable whether to show the text in the status line of the run, because the step is waiting or retrying
     */
    private record Progress(String text, boolean notable) {}

    StepHeartbeats(List<PendingActivityInfo> activities, DataConverter converter) {
        activities.forEach(activity ->
                sign(activity, converter).ifPresent(sign -> progressByStep.put(sign.step(), progress(activity, sign))));
    }

    RunStatus into(RunStatus status) {
        var steps = status.steps().stream().map(this::into).toList();
        return status.with(
                status.state() == RunState.RUNNING ? waiting(status.waitingFor(), steps) : status.waitingFor(), steps);
    }

    private StepStatus into(StepStatus step) {
        var progress = progress(step);
        return progress.text().isEmpty() ? step : step.saying(progress.text());
    }

    private Progress progress(StepStatus step) {
        return step.state() == StepState.RUNNING ? progressByStep.getOrDefault(step.id(), NOTHING) : NOTHING;
    }

    /** Describes the steps that are waiting or retrying. Other running steps are omitted. */
    private String waiting(String otherwise, List<StepStatus> steps) {
        var waits = steps.stream()
                .filter(step -> progress(step).notable())
                .map(step ->
                        step.host() + ": " + step.title() + (step.message().isEmpty() ? "" : ": " + step.message()))
                .collect(Collectors.joining("; "));
        return waits.isEmpty() ? otherwise : waits;
    }

    private static Progress progress(PendingActivityInfo activity, StepHeartbeat sign) {
        return new Progress(text(activity, sign), !sign.waitsFor().isEmpty() || activity.getAttempt() > 1);
    }

    /** For a retry, includes the attempt number, and the previous failure until the new attempt reports progress. */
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

    /** Returns the ID of the step that an activity executes, once it has sent a heartbeat. */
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
            // The heartbeat is from an activity that is not a step, or from a different worker version.
            return Optional.empty();
        }
    }
}
