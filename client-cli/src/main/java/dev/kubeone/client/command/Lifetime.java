package dev.kubeone.client.command;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.regex.Pattern;

/** Parses a lifetime in the format of Go's {@code time.ParseDuration}, such as {@code 1h30m}, or in days. */
final class Lifetime {
    private static final Pattern PART = Pattern.compile("\\G(\\d+\\.?\\d*|\\.\\d+)(ns|[uµμ]s|ms|s|m|h|d)");
    private static final BigDecimal LONGEST_SECONDS =
            BigDecimal.valueOf(Duration.ofNanos(Long.MAX_VALUE).toSeconds());

    private Lifetime() {}

    /** @throws OperatorException of kind USAGE unless the text is a duration of at least one second */
    static Duration parse(String option, String text) {
        var unsigned = text.replaceFirst("^\\+", "");
        var parts = PART.matcher(unsigned);
        var seconds = BigDecimal.ZERO;
        var end = 0;
        while (parts.find()) {
            seconds = seconds.add(new BigDecimal(parts.group(1)).multiply(new BigDecimal(seconds(parts.group(2)))));
            end = parts.end();
        }
        if (end < unsigned.length()
                || seconds.compareTo(BigDecimal.ONE) < 0
                || seconds.compareTo(LONGEST_SECONDS) > 0) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "read " + option,
                    "",
                    "\"" + text + "\" is not a duration between one second and 292 years",
                    "use a duration such as 30m, 1h30m or 7d");
        }
        return Duration.ofSeconds(seconds.longValue());
    }

    private static String seconds(String unit) {
        return switch (unit) {
            case "d" -> "86400";
            case "h" -> "3600";
            case "m" -> "60";
            case "s" -> "1";
            case "ms" -> "1e-3";
            case "ns" -> "1e-9";
            default -> "1e-6";
        };
    }
}
