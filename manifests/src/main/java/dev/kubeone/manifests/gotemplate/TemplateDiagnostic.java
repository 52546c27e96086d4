package dev.kubeone.manifests.gotemplate;

/**
 * A problem or warning in a template.
 *
 * @param line 1-based
 * @param column 1-based
 * @param hint the suggested fix, or ""
 */
public record TemplateDiagnostic(int line, int column, String message, String hint) {
    /** The diagnostic as one line, without the file. */
    public String text() {
        return "line " + line + ": " + message + (hint.isEmpty() ? "" : ". " + hint);
    }
}
