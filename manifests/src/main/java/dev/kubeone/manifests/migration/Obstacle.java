package dev.kubeone.manifests.migration;

import dev.kubeone.manifests.schema.Diagnostic;

/**
 * A problem that prevents a migration.
 *
 * @param line the 1-based line in the original text
 * @param column the 1-based column
 * @param path the YAML path, or "" for the whole file
 * @param message the problem, without a trailing period
 * @param hint the suggested fix, or ""
 */
public record Obstacle(int line, int column, String path, String message, String hint) {
    static Obstacle of(Diagnostic diagnostic) {
        return new Obstacle(
                diagnostic.line(), diagnostic.column(), diagnostic.path(), diagnostic.message(), diagnostic.hint());
    }
}
