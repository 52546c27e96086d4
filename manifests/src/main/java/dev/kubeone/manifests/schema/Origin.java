package dev.kubeone.manifests.schema;

import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.error.Mark;

/** Marks values that were merged from another document, so that diagnostics point to their source. */
public final class Origin {
    private static final String PREFIX = "from ";
    private static final String CONCEALED = " (sensitive)";

    private Origin() {}

    /**
     * Creates a mark for a location in another document.
     *
     * @param place the display name of the location
     * @param concealed whether the value must not be shown
     * @param line 0-based
     * @param column 0-based
     */
    public static Mark mark(String place, boolean concealed, int line, int column) {
        return new Mark(PREFIX + place + (concealed ? CONCEALED : ""), 0, line, column, new int[0], 0);
    }

    /** Returns the location in the other document, or "" for a mark in the document itself. */
    static String of(@Nullable Mark mark) {
        return mark != null && mark.getName().startsWith(PREFIX)
                ? mark.getName().substring(PREFIX.length())
                : "";
    }

    static boolean isConcealed(@Nullable Mark mark) {
        return of(mark).endsWith(CONCEALED);
    }

    /** Removes the invalid value from a type error message. */
    static String withoutValue(String message) {
        int got = message.indexOf(", got ");
        return got < 0 ? message : message.substring(0, got) + ", got a different value";
    }
}
