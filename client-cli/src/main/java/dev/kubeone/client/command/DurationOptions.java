package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.time.Duration;
import java.util.regex.Pattern;

/** Parses duration flags such as {@code 30s} or {@code 2h}. */
final class DurationOptions {
    private static final Pattern LENGTH = Pattern.compile("(\\d{1,6})(s|m|h|d)");
    private static final Duration SHORTEST_ROUND = Duration.ofSeconds(30);

    private DurationOptions() {}

    /** @throws OperatorException of kind USAGE if the text is not a valid duration */
    static Duration read(String option, String text) {
        var matcher = LENGTH.matcher(text);
        if (!matcher.matches()) {
            throw wrong(option, text, "is not a valid duration");
        }
        long number = Long.parseLong(matcher.group(1));
        return switch (matcher.group(2)) {
            case "s" -> Duration.ofSeconds(number);
            case "m" -> Duration.ofMinutes(number);
            case "h" -> Duration.ofHours(number);
            default -> Duration.ofDays(number);
        };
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
        return new OperatorException(
                FailureKind.USAGE,
                "read " + option,
                "",
                "\"" + text + "\" " + why,
                "use a duration such as 30s, 10m, 2h or 1d");
    }
}
