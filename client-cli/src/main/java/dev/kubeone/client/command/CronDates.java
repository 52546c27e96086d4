package dev.kubeone.client.command;

import java.time.Month;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** Finds cron expressions that Temporal accepts but never fires, such as one for February 31. The server checks the syntax. */
final class CronDates {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,2})(?:-(\\d{1,2}))?(?:/([1-9]\\d?))?");
    private static final int LAST_DAY = 31;
    private static final int WITH_SECONDS = 7;

    private CronDates() {}

    static boolean exist(String expression) {
        var fields = expression
                .strip()
                .toUpperCase(Locale.ROOT)
                .replaceFirst("^(CRON_)?TZ=\\S+\\s+|\\s*#.*", "")
                .split("\\s+");
        if (fields.length < 5) {
            return true;
        }
        var days = fields.length == WITH_SECONDS ? 3 : 2;
        var firstDay = values(fields[days], LAST_DAY).min().orElse(1);
        var months = fields[days + 1];
        for (var month : Month.values()) {
            months = months.replaceAll(month.name().substring(0, 3) + "[A-Z]*", String.valueOf(month.getValue()));
        }
        return firstDay
                <= values(months, Month.DECEMBER.getValue())
                        .map(month -> Month.of(month).maxLength())
                        .max()
                        .orElse(LAST_DAY);
    }

    /** A part that is not a number or a range counts as every value. */
    private static IntStream values(String field, int last) {
        return Arrays.stream(field.split(",")).flatMapToInt(part -> {
            var range = RANGE.matcher(part);
            var all = IntStream.rangeClosed(1, last);
            if (!range.matches()) {
                return all;
            }
            var from = Integer.parseInt(range.group(1));
            var step = range.group(3) == null ? 1 : Integer.parseInt(range.group(3));
            var open = range.group(3) == null ? from : last;
            var to = range.group(2) == null ? open : Integer.parseInt(range.group(2));
            return all.filter(value -> value >= from && value <= to && (value - from) % step == 0);
        });
    }
}
