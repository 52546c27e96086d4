package dev.kubeone.model.fields;

import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The grammar of all durations: that of Go's {@code time.ParseDuration}, such as {@code 1h30m}, and days. */
public final class DurationText {
    /** The longest duration in Go, which is 292 years. */
    public static final Duration LONGEST_IN_GO = Duration.ofNanos(Long.MAX_VALUE);

    private static final Pattern PART =
            Pattern.compile("(\\d{1,19}(?:\\.\\d{0,19})?|\\.\\d{1,19})(ns|[uµμ]s|ms|s|m|h|d)");
    private static final Pattern WHOLE = Pattern.compile("\\+?(0|(" + PART + "){1,16})");
    private static final Map<String, String> SECONDS =
            Map.of("d", "86400", "h", "3600", "m", "60", "s", "1", "ms", "1e-3", "ns", "1e-9");
    private static final BigDecimal MILLION_DAYS = new BigDecimal("86400e6");

    private DurationText() {}

    /** Returns empty if the text is not a duration, or exceeds a million days. */
    public static Optional<Duration> parse(String text) {
        return Optional.of(text)
                .filter(WHOLE.asMatchPredicate())
                .map(DurationText::seconds)
                .filter(seconds -> seconds.compareTo(MILLION_DAYS) <= 0)
                .map(seconds -> Duration.ofSeconds(
                        seconds.longValue(),
                        seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue()));
    }

    /** For a field that was checked already. An absent one is zero. */
    public static Duration of(String text) {
        return parse(text).orElse(Duration.ZERO);
    }

    /** Whether Kubernetes and Helm can read the text too. They know no days. */
    static boolean validInGo(String text) {
        return !text.contains("d")
                && parse(text)
                        .filter(length -> length.compareTo(LONGEST_IN_GO) <= 0)
                        .isPresent();
    }

    private static BigDecimal seconds(String text) {
        return PART.matcher(text)
                .results()
                .map(part -> new BigDecimal(part.group(1))
                        .multiply(new BigDecimal(SECONDS.getOrDefault(part.group(2), "1e-6"))))
                .reduce(BigDecimal.ZERO, BigDecimal::add);
    }
}
