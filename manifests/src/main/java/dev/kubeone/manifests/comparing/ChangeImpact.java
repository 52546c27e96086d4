package dev.kubeone.manifests.comparing;

import org.jspecify.annotations.Nullable;

/**
 * The impact of changing a field.
 *
 * @param path a path pattern, which also matches nested fields
 * @param change the type of change to match, or null for any
 */
record ChangeImpact(String path, @Nullable Change change, Effect effect, String text) {

    boolean isOf(String pattern, Change what) {
        return (change == null || change == what) && isOrIsUnder(pattern);
    }

    private boolean isOrIsUnder(String pattern) {
        return pattern.equals(path) || (pattern.startsWith(path) && ".[".indexOf(pattern.charAt(path.length())) >= 0);
    }
}
