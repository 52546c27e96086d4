package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fields.DurationText;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Parses duration flags such as {@code 30s} or {@code 2h}. */
final class DurationOptions {

    private static final Duration SHORTEST_ROUND = Duration.ofSeconds(30);

    private DurationOptions() {}

    /** @throws OperatorException of kind USAGE if the text is not a valid duration */
    static Duration read(String option, String text) {
        return DurationText.parse(text).orElseThrow(() -> wrong(option, text, "is not a valid duration"));
    }

    /** Parses the lifetime of a certificate, in whole seconds. */
    static Duration lifetime(String option, String text) {
        return DurationText.parse(text)
                .map(length -> length.truncatedTo(ChronoUnit.SECONDS))
                .filter(length -> !length.isZero() && length.compareTo(DurationText.LONGEST_IN_GO) <= 0)
                .orElseThrow(() -> FailureKind.USAGE.error(
                        "read " + option,
                        "",
                        "\"" + text + "\" is not a duration between one second and 292 years",
                        "use a duration such as 30m, 1h30m or 7d"));
    }

    /** Parses a repeat interval and enforces its minimum. */
    static Duration round(String option, String text) {
        var every = read(option, text);
        if (every.compareTo(SHORTEST_ROUND) < 0) {
            throw wrong(option, text, "is shorter than the minimum of 30s");
        }
        return every;
    }

    private static OperatorException wrong(String option, String text, String why) {
        return FailureKind.USAGE.error(
                "read " + option, "", "\"" + text + "\" " + why, "use a duration such as 30s, 10m, 2h or 1d");
    }
}
