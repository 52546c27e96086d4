package dev.kubeone.manifests.reading;

import dev.kubeone.manifests.schema.Diagnostic;
import java.util.HashSet;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Attributes each diagnostic to the file in which it must be fixed.
 *
 * @param manifest the name of the manifest
 * @param other the name of the document from which values were merged
 */
record SourceLocations(String manifest, String other) {

    /** Returns a filter that reports a diagnostic only once, even if its source value was copied to several fields. */
    Predicate<Diagnostic> first() {
        Set<String> reported = new HashSet<>();
        return f -> own(f) || reported.add(f.line() + ":" + f.column() + ":" + f.origin() + ":" + f.message());
    }

    ManifestProblem problem(Diagnostic f) {
        return own(f)
                ? new ManifestProblem(manifest, f.line(), f.column(), f.path(), f.message(), f.hint())
                : new ManifestProblem(file(f), f.line(), f.column(), f.origin(), f.message() + becomes(f), f.hint());
    }

    String warning(Diagnostic f) {
        return own(f)
                ? manifest + ":" + f.line() + ":" + f.column() + ": " + f.path() + ": " + f.message()
                : file(f) + ":" + f.line() + ":" + f.column() + ": " + f.origin() + ": " + f.message() + becomes(f);
    }

    private String file(Diagnostic f) {
        return f.origin().startsWith("credentials file") ? "credentials" : other;
    }

    private static boolean own(Diagnostic f) {
        return f.origin().isEmpty();
    }

    private static String becomes(Diagnostic f) {
        boolean same = f.path().isEmpty() || f.origin().contains(f.path());
        return same ? "" : " (maps to " + f.path() + ")";
    }
}
