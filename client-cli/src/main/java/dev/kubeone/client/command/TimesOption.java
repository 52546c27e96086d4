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

/** When a schedule fires. */
final class TimesOption {
    private static final Duration SHORTEST_CATCH_UP = Duration.ofSeconds(30);
    private static final Duration USUAL_CATCH_UP = Duration.ofMinutes(10);

    @ArgGroup
    private @Nullable When when;

    /** One of the two. */
    static final class When {
        @Option(
                names = "--every",
                paramLabel = "LENGTH",
                description = "Fire again after this time: 10m, 2h, 1d; not less than 30s.")
        private @Nullable String every;

        @Option(
                names = "--cron",
                paramLabel = "EXPRESSION",
                description = "Fire at these times: minute, hour, day of month, month, day of week: \"0 3 * * *\".")
        private @Nullable String cron;
    }

    @Option(names = "--time-zone", paramLabel = "NAME", description = "Of --cron, such as Europe/Berlin; default UTC.")
    private @Nullable String zone;

    @Option(
            names = "--jitter",
            paramLabel = "LENGTH",
            description = "Fire up to this much later, at random, so that many clusters do not fire at once.")
    private @Nullable String jitter;

    @Option(
            names = "--catch-up",
            paramLabel = "LENGTH",
            description = "After the server was down, still fire what is not later than this; 10m in a new schedule.")
    private @Nullable String catchUp;

    /** The times of a new schedule. */
    ScheduleTimes complete() {
        if (when == null) {
            throw wrong("the schedule's times", "--every or --cron is required");
        }
        return times(catchUp == null ? USUAL_CATCH_UP : catchUp());
    }

    /** Only what was given. */
    ScheduleTimes changes() {
        if (zone != null && (when == null || when.cron == null)) {
            throw wrong("--time-zone", "it can only be changed together with --cron");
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
            return zone == null ? "UTC" : ZoneId.of(zone).getId();
        } catch (DateTimeException e) {
            throw wrong("--time-zone", "\"" + zone + "\": there is no such time zone");
        }
    }

    private static OperatorException wrong(String what, String why) {
        return new OperatorException(
                FailureKind.USAGE, "read " + what, "", why, "see kubeone-client schedule create --help");
    }
}
