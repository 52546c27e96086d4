package dev.kubeone.lab.compare;

/**
 * An item that upstream defines and our component lacks.
 *
 * @param place the location, in upstream names: {@code ServiceAccount/a}, {@code Deployment/b} or {@code
 *     Deployment/b/container}
 * @param missing the text that accepts the omission in {@code component.yaml}, such as {@code flag --v}
 * @param detail additional information for the reader, or ""
 */
record Omission(String place, String missing, String detail) {
    static final String PERMISSION = "permission ";
    static final String BINDING = "binding ";

    /** For a subject that our component does not use. */
    private static final String ALL_PERMISSIONS = "all permissions";

    Omission(String place, String missing) {
        this(place, missing, "");
    }

    /** Whether it is in this place, or in a container of it. */
    boolean isIn(String other) {
        return place.equals(other) || place.startsWith(other + "/");
    }

    /** Whether an item of a recorded difference names it. */
    boolean isNamedBy(String item) {
        return missing.equals(item)
                || (item.equals(ALL_PERMISSIONS) && (missing.startsWith(PERMISSION) || missing.startsWith(BINDING)));
    }

    String line() {
        return place + ": " + missing + (detail.isEmpty() ? "" : "  (" + detail + ")");
    }
}
