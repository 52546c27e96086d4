package dev.kubeone.model.fields;

import java.util.regex.Pattern;

/**
 * A number or percentage of hosts.
 *
 * @param number at least 0
 * @param percent whether the number is a percentage, from 0 to 100
 */
public record Limit(int number, boolean percent) {
    private static final Pattern FORM = Pattern.compile("(\\d{1,5})(%?)");

    /** Whether the text is a number of hosts or a percentage. */
    public static boolean wellFormed(String text) {
        var form = FORM.matcher(text);
        return form.matches() && (form.group(2).isEmpty() || Integer.parseInt(form.group(1)) <= 100);
    }

    /** @throws IllegalArgumentException with a user-facing message if the text is invalid */
    public static Limit parse(String text) {
        if (!wellFormed(text)) {
            throw new IllegalArgumentException(
                    "'" + text + "' is neither a number of hosts nor a percentage such as 25%");
        }
        var form = FORM.matcher(text);
        return form.matches()
                ? new Limit(Integer.parseInt(form.group(1)), !form.group(2).isEmpty())
                : new Limit(0, false);
    }

    /**
     * Resolves the limit for a host count. Percentages are rounded down, as for {@code maxUnavailable} in Kubernetes.
     */
    public int of(int hosts) {
        return percent ? hosts * number / 100 : number;
    }

    /** Like {@link #of}, but at least 1, because no batch could start with a limit of 0. */
    public int atLeastOneOf(int hosts) {
        return Math.max(1, of(hosts));
    }

    @Override
    public String toString() {
        return number + (percent ? "%" : "");
    }
}
