package dev.kubeone.catalog.templates;

/** Thrown if a template cannot be rendered. The message includes the line and the cause. */
public final class BadTemplateException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String file;

    /** @param file the template path, or "" if the error is not specific to one template */
    public BadTemplateException(String file, String message) {
        super(message);
        this.file = file;
    }

    public String file() {
        return file;
    }
}
