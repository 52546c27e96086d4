package dev.kubeone.client.command;

import dev.kubeone.client.run.ScheduleTimes;
import dev.kubeone.client.run.ScheduleTimes.Rhythm;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.ZoneId;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** Flags that control when a schedule fires. */
final class TimesOption {
    private static final Duration SHORTEST_CATCH_UP = Duration.ofSeconds(30);
    private static final Duration USUAL_CATCH_UP = Duration.ofMinutes(10);

    @ArgGroup
    private @Nullable When when;

    /** Mutually exclusive interval and cron flags. */
    static final class When {
        @Option(
                names = "--every",
                paramLabel = "DURATION",
                description = "Interval between runs, such as 10m, 2h or 1d. Minimum: 30s.")
        private @Nullable String every;

        @Option(
                names = "--cron",
                paramLabel = "EXPRESSION",
                description =
                        "Cron expression (minute, hour, day of month, month, day of week), such as \"0 3 * * *\".")
        private @Nullable String cron;
    }

    @Option(
            names = "--time-zone",
            paramLabel = "NAME",
            description = "Time zone for --cron, such as Europe/Berlin. Default for new schedules: UTC.")
    private @Nullable String zone;

    @Option(
            names = "--jitter",
            paramLabel = "DURATION",
            description = "Maximum random delay per run, to spread the load across clusters.")
    private @Nullable String jitter;

    @Option(
            names = "--catch-up",
            paramLabel = "DURATION",
            description = "After a server outage, start missed runs that are at most this late. Default for new "
                    + "schedules: 10m.")
    private @Nullable String catchUp;

    /** Returns the timing of a new schedule, with defaults applied. */
    ScheduleTimes complete() {
        if (when == null) {
            throw wrong("the schedule's times", "--every or --cron is required");
        }
        return times(catchUp == null ? USUAL_CATCH_UP : catchUp());
    }

    /** Returns only the values that were set on the command line. */
    ScheduleTimes changes() {
        if (zone != null && (when == null || when.cron == null)) {
            throw wrong("--time-zone", "the time zone can only be changed together with --cron");
        }
        return times(catchUp());
    }

    private ScheduleTimes times(@Nullable Duration window) {
        return new ScheduleTimes(rhythm(), jitter == null ? null : DurationOptions.read("--jitter", jitter), window);
    }

    private @Nullable Rhythm rhythm() {
        if (when == null) {
            return null;
        }
        if (when.every != null) {
            return Rhythm.every(when.every, DurationOptions.round("--every", when.every));
        }
        if (when.cron != null && !CronDates.exist(when.cron)) {
            throw wrong("--cron", "\"" + when.cron + "\" never fires, because none of its months has such a day");
        }
        return when.cron == null ? null : Rhythm.cron(when.cron, zone());
    }

    private @Nullable Duration catchUp() {
        if (catchUp == null) {
            return null;
        }
        var length = DurationOptions.read("--catch-up", catchUp);
        return length.compareTo(SHORTEST_CATCH_UP) < 0 ? SHORTEST_CATCH_UP : length;
    }

    private String zone() {
        try {
            return zone == null ? "" : ZoneId.of(zone).getId();
        } catch (DateTimeException e) {
            throw wrong("--time-zone", "unknown time zone \"" + zone + "\"");
        }
    }

    private static OperatorException wrong(String what, String why) {
        return FailureKind.USAGE.error("read " + what, "", why, "see kubeone-client schedule create --help");
    }
}
