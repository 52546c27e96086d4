package dev.kubeone.client.run;

import dev.kubeone.workflows.schedules.StoredSchedule;
import io.temporal.api.schedule.v1.IntervalSpec;
import io.temporal.api.schedule.v1.Schedule;
import io.temporal.api.schedule.v1.ScheduleSpec;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Changes to the timing of a schedule. Null components are left unchanged.
 *
 * @param catchUp how late a firing may start after a server outage
 */
public record ScheduleTimes(
        @Nullable Rhythm rhythm,
        @Nullable Duration jitter,
        @Nullable Duration catchUp) {
    /**
     * An interval or a cron expression.
     *
     * @param text "every 10m"
     */
    public record Rhythm(String text, ScheduleSpec spec) {
        public static Rhythm every(String text, Duration interval) {
            return new Rhythm(
                    "every " + text,
                    ScheduleSpec.newBuilder()
                            .addInterval(IntervalSpec.newBuilder().setInterval(seconds(interval)))
                            .build());
        }

        /** @param zone "" for the schedule's current time zone, or UTC if it has none */
        public static Rhythm cron(String expression, String zone) {
            return new Rhythm(
                    ("at \"" + expression + "\" " + zone).strip(),
                    ScheduleSpec.newBuilder()
                            .addCronString(expression)
                            .setTimezoneName(zone)
                            .build());
        }

        private Rhythm replacing(ScheduleSpec current) {
            return spec.getCronStringCount() == 0 || !spec.getTimezoneName().isEmpty()
                    ? this
                    : cron(
                            spec.getCronString(0),
                            current.getTimezoneName().isEmpty() ? "UTC" : current.getTimezoneName());
        }
    }

    StoredSchedule appliedTo(StoredSchedule schedule) {
        if (rhythm == null) {
            return schedule.with(this::applyLimits);
        }
        var current = schedule.schedule().getSpec();
        var next = rhythm.replacing(current);
        return schedule.with(changed ->
                        applyLimits(changed.setSpec(next.spec().toBuilder().setJitter(current.getJitter()))))
                .withRhythm(next.text());
    }

    private void applyLimits(Schedule.Builder schedule) {
        if (jitter != null) {
            schedule.getSpecBuilder().setJitter(seconds(jitter));
        }
        if (catchUp != null) {
            schedule.getPoliciesBuilder().setCatchupWindow(seconds(catchUp));
        }
    }

    private static com.google.protobuf.Duration seconds(Duration length) {
        return com.google.protobuf.Duration.newBuilder()
                .setSeconds(length.toSeconds())
                .build();
    }
}
