package dev.kubeone.manifests.yaml;

/** Thrown if a change cannot be applied while preserving the formatting of the text. */
final class CannotKeepException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CannotKeepException() {
        super("the original formatting cannot be preserved", null, false, false);
    }
}
