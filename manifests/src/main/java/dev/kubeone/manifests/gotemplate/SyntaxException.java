package dev.kubeone.manifests.gotemplate;

/** Thrown if a text is not a valid template. */
final class SyntaxException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int offset;

    SyntaxException(int offset, String message) {
        super(message);
        this.offset = offset;
    }

    int offset() {
        return offset;
    }
}
