package dev.kubeone.manifests.schema;

import java.util.regex.Pattern;

/** Formats a value for a message: quoted, on one line, truncated, and without URL credentials or private age keys. */
public final class DisplayValue {
    private static final int LONGEST = 60;

    /** A user and password in a URL. */
    private static final Pattern CREDENTIALS = Pattern.compile("//[^/@\\s]*@");

    private static final Pattern AGE_KEY = Pattern.compile("(?i)(AGE-SECRET-KEY-)\\w+");

    private DisplayValue() {}

    public static String quoted(String text) {
        String value =
                AGE_KEY.matcher(CREDENTIALS.matcher(text).replaceAll("//…@")).replaceAll("$1…");
        StringBuilder shown = new StringBuilder("\"");
        value.codePoints().limit(LONGEST).forEach(c -> append(shown, c));
        if (value.codePointCount(0, value.length()) > LONGEST) {
            shown.append('…');
        }
        return shown.append('"').toString();
    }

    private static void append(StringBuilder shown, int c) {
        switch (c) {
            case '"' -> shown.append("\\\"");
            case '\n' -> shown.append("\\n");
            case '\t' -> shown.append("\\t");
            default -> shown.appendCodePoint(Character.isISOControl(c) ? '\uFFFD' : c);
        }
    }
}
