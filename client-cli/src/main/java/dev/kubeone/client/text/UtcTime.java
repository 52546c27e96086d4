package dev.kubeone.client.text;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;

/** Formats timestamps in UTC, so that output is the same in every time zone. */
public final class UtcTime {
    private static final DateTimeFormatter FULL =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);

    private UtcTime() {}

    /** "2026-11-01 12:00:00Z", or "-" for 0. */
    public static String text(long epochMillis) {
        return epochMillis == 0 ? "-" : FULL.format(Instant.ofEpochMilli(epochMillis));
    }
}
