package dev.kubeone.manifests.terraform;

import com.fasterxml.jackson.core.JsonLocation;

/** Thrown if the outputs exceed the limit on the number of values. */
final class TooLargeException extends Exception {
    private static final long serialVersionUID = 1L;

    private final transient JsonLocation location;

    TooLargeException(JsonLocation location) {
        super("too many values");
        this.location = location;
    }

    JsonLocation location() {
        return location;
    }
}
