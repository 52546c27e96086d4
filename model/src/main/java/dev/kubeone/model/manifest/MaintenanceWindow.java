package dev.kubeone.model.manifest;

import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A weekly time window in which disruptive operations may start.
 *
 * @param days lowercase day names such as "saturday"; empty for every day
 * @param from the start time, such as "22:00"
 * @param until the end time; on the next day if it is not later than {@code from}
 * @param timeZone a time zone ID such as "Europe/Berlin"
 */
public record MaintenanceWindow(List<String> days, String from, String until, String timeZone) {
    /** Every day recurs within a week. The extra day allows for daylight saving time changes. */
    private static final int DAYS_AHEAD = 8;

    public MaintenanceWindow {
        days = List.copyOf(days);
    }

    /** Returns the earliest time at or after {@code now} at which one of the windows is open. */
    public static long earliest(List<MaintenanceWindow> windows, long nowMs) {
        return windows.stream()
                .mapToLong(window -> window.earliest(nowMs))
                .min()
                .orElse(nowMs);
    }

    private long earliest(long nowMs) {
        var zone = ZoneId.of(timeZone);
        var today = LocalDate.ofInstant(Instant.ofEpochMilli(nowMs), zone);
        // A window that opened yesterday may still be open.
        return IntStream.rangeClosed(-1, DAYS_AHEAD)
                .mapToObj(today::plusDays)
                .filter(this::opens)
                .flatMap(day -> moment(day, zone, nowMs))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("a weekly maintenance window must open within a week"));
    }

    private boolean opens(LocalDate day) {
        return days.isEmpty() || days.stream().anyMatch(name -> day(name) == day.getDayOfWeek());
    }

    private Stream<Long> moment(LocalDate day, ZoneId zone, long nowMs) {
        var opens = LocalTime.parse(from);
        var closes = LocalTime.parse(until);
        var lastDay = closes.isAfter(opens) ? day : day.plusDays(1);
        var begin = ZonedDateTime.of(day, opens, zone).toInstant().toEpochMilli();
        var end = ZonedDateTime.of(lastDay, closes, zone).toInstant().toEpochMilli();
        return nowMs < end ? Stream.of(Math.max(begin, nowMs)) : Stream.of();
    }

    private static DayOfWeek day(String name) {
        return DayOfWeek.valueOf(name.toUpperCase(Locale.ROOT));
    }
}
