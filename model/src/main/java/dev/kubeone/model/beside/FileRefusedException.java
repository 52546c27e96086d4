package dev.kubeone.model.beside;

/**
 * Thrown if a file referenced by a manifest cannot be bundled. The message follows the file name and has no final
 * period.
 */
public final class FileRefusedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String hint;

    /**
     * @param message the reason, such as {@code "does not exist"}
     * @param hint the suggested fix, or ""
     */
    public FileRefusedException(String message, String hint) {
        super(message);
        this.hint = hint;
    }

    public FileRefusedException(String message, String hint, Throwable cause) {
        super(message, cause);
        this.hint = hint;
    }

    public String hint() {
        return hint;
    }
}
