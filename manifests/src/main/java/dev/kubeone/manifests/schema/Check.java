package dev.kubeone.manifests.schema;

/** A constraint on a single value, independent of the rest of the document. */
public interface Check<T> {
    /** A short type name for the reference, such as "port". */
    String label();

    /** The phrase that follows "expected" in messages, such as "a number from 1 to 65535". */
    String expects();

    /** A suggested fix for an invalid value, or "". */
    String hint();

    boolean holds(T value);

    /** Whether a text may contain line breaks and tabs. Such a text must never become part of a command or a file. */
    default boolean allowsLines() {
        return false;
    }
}
