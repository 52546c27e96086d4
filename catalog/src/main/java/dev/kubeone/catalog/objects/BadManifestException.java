package dev.kubeone.catalog.objects;

import java.util.Objects;

/**
 * Thrown if a manifest document is not a valid Kubernetes object. The message includes the document number, line and
 * cause.
 */
public final class BadManifestException extends RuntimeException {
    private static final long serialVersionUID = 1;

    /**
     * @param document the 1-based document number, counting empty documents
     * @param line the 1-based line number
     */
    BadManifestException(int document, int line, String why) {
        super("document " + document + ", line " + line + ": " + why);
    }

    /** Never null. */
    @Override
    public String getMessage() {
        return Objects.requireNonNullElse(super.getMessage(), "");
    }
}
