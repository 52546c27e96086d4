package dev.kubeone.model.plan;

import java.util.Collection;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A single difference between observed and desired state. Step reasons, findings, file drift and object drift are all
 * expressed as differences.
 *
 * @param path the file, setting or field that differs; "" if {@code is} is a complete sentence
 * @param is the observed value, or {@link #ABSENT}
 * @param should the desired value, {@link #ABSENT}, or {@link #PRESENT} if the value does not matter
 */
public record Difference(String path, String is, String should) {
    /** The item does not exist. */
    public static final String ABSENT = "absent";

    /** The item exists, and its value is irrelevant or too long to show. */
    public static final String PRESENT = "present";

    private static final String DIGEST = "sha256:";
    private static final String DELETED_UNLESS = " is deleted unless ";

    /** A value that differs from the desired value. */
    public static Difference of(String path, String is, String should) {
        return new Difference(path, is, should);
    }

    /** A required item that is missing. */
    public static Difference missing(String path) {
        return new Difference(path, ABSENT, PRESENT);
    }

    /** An item that exists but should not. */
    public static Difference unwanted(String path) {
        return new Difference(path, PRESENT, ABSENT);
    }

    /** Content that differs. Both versions are identified by their SHA-256 digests. */
    public static Difference content(String path, String is, String should) {
        return new Difference(path, DIGEST + is, DIGEST + should);
    }

    /** A free-text reason, such as "the host has not joined a cluster". */
    public static Difference because(String sentence) {
        return new Difference("", sentence, "");
    }

    /** An item that is deleted, unless a step that precedes the deletion finds a use for it. */
    public static Difference unwantedUnless(String path, String condition) {
        return because(path + DELETED_UNLESS + condition);
    }

    /** Returns the item that a step deletes, or may delete, because of this difference. */
    public Optional<String> deleted() {
        if (path.isEmpty()) {
            return is.contains(DELETED_UNLESS)
                    ? Optional.of(is.substring(0, is.indexOf(DELETED_UNLESS)))
                    : Optional.empty();
        }
        return is.equals(PRESENT) && should.equals(ABSENT) ? Optional.of(path) : Optional.empty();
    }

    /** "containerd is 1.7.2, not 2.2"; "FILE is missing"; "FILE differs". */
    public String sentence() {
        if (path.isEmpty()) {
            return is;
        }
        if (is.equals(ABSENT)) {
            return should.equals(PRESENT) ? path + " is missing" : path + " is missing, not " + should;
        }
        if (should.equals(ABSENT)) {
            return path + " should not be there";
        }
        return is.startsWith(DIGEST) ? path + " differs" : path + " is " + is + ", not " + should;
    }

    /** Formats the differences as a single line. */
    public static String sentences(Collection<Difference> differences) {
        return differences.stream().map(Difference::sentence).collect(Collectors.joining("; "));
    }
}
