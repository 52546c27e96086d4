package dev.kubeone.client.run;

import com.google.protobuf.Timestamp;
import dev.kubeone.client.server.Server;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.ScheduledRequest;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.workflows.contract.OutdatedSchedule;
import dev.kubeone.workflows.schedules.ScheduleStore;
import dev.kubeone.workflows.schedules.StoredSchedule;
import dev.kubeone.workflows.trust.RequestCheck;
import dev.kubeone.workflows.trust.RunStart;
import dev.kubeone.workflows.trust.ScheduleProofs;
import io.temporal.api.schedule.v1.ScheduleActionResult;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Collectors;

/** Builds the {@link ScheduleView} of a stored schedule. */
record ScheduleViews(Server server) {
    ScheduleView of(StoredSchedule schedule) {
        var info = schedule.info();
        var state = schedule.schedule().getState();
        var manifest = new ScheduleView.Manifest(
                schedule.manifestTime().toEpochMilli(),
                ScheduleProofs.claimedSigner(schedule.header()).orElse(""),
                new ScheduleStore(server.client()).outdated(schedule).orElse(""));
        var firing = lastFiring(schedule);
        return new ScheduleView(
                schedule.cluster(),
                schedule.rhythm(),
                fixes(schedule),
                state.getPaused(),
                state.getNotes(),
                info.getActionCount(),
                info.getMissedCatchupWindow(),
                info.getOverlapSkipped(),
                lastAtMs(schedule),
                nextAtMs(schedule),
                firing.orElse(null),
                manifest,
                attention(schedule, manifest.outdated(), firing),
                patch(schedule));
    }

    /** Returns whether the schedule is unsigned or a worker has rejected its current signature. */
    boolean needsSignature(StoredSchedule schedule) {
        return unsigned(schedule) || rejected(schedule, lastFiring(schedule));
    }

    private String attention(StoredSchedule schedule, String outdated, Optional<Firing> firing) {
        var sign = " → kubeone-client sign " + schedule.cluster();
        // An active run may still succeed and update the schedule.
        if (!outdated.isEmpty() && new Runs(server).atWork(schedule.cluster()).isEmpty()) {
            return "the schedule's manifest is outdated, so its firings change nothing → " + OutdatedSchedule.REMEDY;
        }
        if (schedule.request()
                        .filter(request -> request.run().options().awaitReplacement())
                        .isPresent()
                && new Runs(server).atWork(schedule.cluster()).isEmpty()) {
            return "the schedule only reports drift, because a replacement of hosts has not finished"
                    + " → kubeone-client apply --remove-hosts -m FILE";
        }
        if (unsigned(schedule)) {
            return "the schedule is unsigned, so workers that check signatures refuse its firings" + sign;
        }
        return rejected(schedule, firing) ? "a worker rejected the schedule's signature" + sign : "";
    }

    private static boolean unsigned(StoredSchedule schedule) {
        return ScheduleProofs.claimedSigner(schedule.header()).isEmpty();
    }

    private boolean rejected(StoredSchedule schedule, Optional<Firing> firing) {
        return firing.filter(last -> last.failureKind() == FailureKind.CREDENTIALS)
                .filter(last -> last.message().contains(RequestCheck.ACTION))
                .flatMap(last -> lastAction(schedule))
                .map(ScheduleActionResult::getStartWorkflowResult)
                .map(last -> RunStart.read(server.client(), last.getWorkflowId(), last.getRunId()))
                .filter(start -> start.event().getHeader().equals(schedule.header()))
                .isPresent();
    }

    static long lastAtMs(StoredSchedule schedule) {
        return lastAction(schedule).map(last -> millis(last.getActualTime())).orElse(0L);
    }

    static long nextAtMs(StoredSchedule schedule) {
        var info = schedule.info();
        return info.getFutureActionTimesCount() == 0 ? 0 : millis(info.getFutureActionTimes(0));
    }

    Optional<Firing> lastFiring(StoredSchedule schedule) {
        return lastAction(schedule).map(last -> Firing.read(server.client(), last.getStartWorkflowResult()));
    }

    private static Optional<ScheduleActionResult> lastAction(StoredSchedule schedule) {
        return schedule.info().getRecentActionsList().stream()
                .filter(ScheduleActionResult::hasStartWorkflowResult)
                .reduce((earlier, later) -> later);
    }

    private static String fixes(StoredSchedule schedule) {
        return schedule.request()
                .map(request -> request.run().options().fix())
                .filter(kinds -> !kinds.isEmpty())
                .map(kinds -> kinds.stream().map(Enum::name).collect(Collectors.joining(", ")))
                .orElse("nothing");
    }

    private static String patch(StoredSchedule schedule) {
        return schedule.request()
                .filter(ScheduledRequest::patches)
                .map(request ->
                        request.run().options().as(RunKind.PatchOptions.class).securityOnly() ? "security" : "all")
                .orElse(ScheduleView.NO_PATCH);
    }

    private static long millis(Timestamp time) {
        return Instant.ofEpochSecond(time.getSeconds(), time.getNanos()).toEpochMilli();
    }
}
