package dev.kubeone.helm;

/** Thrown if a Helm operation fails or times out. The message comes from Helm. */
public final class HelmFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    HelmFailedException(String message) {
        super(message);
    }
}
