package dev.kubeone.manifests.templates;

import dev.kubeone.manifests.gotemplate.Go;
import dev.kubeone.model.fields.DurationText;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Formats the durations of a manifest as Go prints them, such as "1h30m0s" for "90m". */
final class GoDurations {

    private static final long SECOND = 1_000_000_000;
    private static final long MINUTE = 60 * SECOND;
    private static final long HOUR = 60 * MINUTE;

    private GoDurations() {}

    /** @param written a valid duration, or "" for zero */
    static Go.Named of(String written) {
        var text = text(DurationText.of(written).toNanos());
        var itself = new Go.Method("%s", text);
        return new Go.Named(text, Map.of("Duration", itself, "String", itself));
    }

    private static String text(long nanoseconds) {
        if (nanoseconds > 0 && nanoseconds < SECOND) {
            var scale = nanoseconds < 1_000 ? 0 : nanoseconds < 1_000_000 ? 3 : 6;
            return decimal(nanoseconds, scale) + List.of("ns", "µs", "ms").get(scale / 3);
        }
        return (nanoseconds < HOUR ? "" : nanoseconds / HOUR + "h")
                + (nanoseconds < MINUTE ? "" : nanoseconds % HOUR / MINUTE + "m")
                + decimal(nanoseconds % MINUTE, 9) + "s";
    }

    private static String decimal(long unscaled, int scale) {
        return BigDecimal.valueOf(unscaled, scale).stripTrailingZeros().toPlainString();
    }
}
