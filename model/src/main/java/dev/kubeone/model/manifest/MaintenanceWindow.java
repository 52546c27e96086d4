package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.TIME_OF_DAY;
import static dev.kubeone.model.fields.TextCheck.TIME_ZONE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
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
 * @param days Days on which the window opens. If empty, it opens every day.
 * @param from Start time of the window.
 * @param until End time of the window. If it is not later than {@code from}, the window ends on the next day.
 * @param timeZone Time zone of {@code from} and {@code until}.
 */
@Block("maintenance window")
public record MaintenanceWindow(
        @Field(
                oneOf = {"monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"},
                like = "[saturday, sunday]")
        List<String> days,

        @Field(is = TIME_OF_DAY, required = true, like = "\"22:00\"")
        String from,

        @Field(is = TIME_OF_DAY, required = true, like = "\"04:00\"")
        String until,

        @Field(is = TIME_ZONE, or = "UTC", like = "Europe/Berlin")
        String timeZone) {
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
