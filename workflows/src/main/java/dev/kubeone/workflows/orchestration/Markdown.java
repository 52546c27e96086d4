package dev.kubeone.workflows.orchestration;

import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.regex.Pattern;

/** Formats text and times so that Markdown renders them literally, including the two dashes of flags. */
final class Markdown {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss'Z'").withZone(ZoneOffset.UTC);
    private static final Pattern SPECIAL = Pattern.compile("[\\\\`*_<\\[\\]|~]|-(?=-)");

    private Markdown() {}

    /** Escapes the text, joins its lines and truncates it to the given length. */
    static String text(String text, int most) {
        var line = text.replace('\n', ' ');
        var shown = line.length() <= most ? line : line.substring(0, most - 1) + "…";
        return SPECIAL.matcher(shown).replaceAll("\\\\$0");
    }

    /** Formats a time in UTC, with the zone suffix. */
    static String time(long epochMs) {
        return TIME.format(Instant.ofEpochMilli(epochMs));
    }
}
