package dev.kubeone.manifests.schema;

/**
 * A problem or warning at a location in a document.
 *
 * @param line 1-based
 * @param column 1-based
 * @param path the YAML path, or "" for the whole document
 * @param hint the suggested fix, or ""
 * @param origin the location in another document that the value came from, or ""
 */
public record Diagnostic(int line, int column, String path, String message, String hint, String origin) {}
