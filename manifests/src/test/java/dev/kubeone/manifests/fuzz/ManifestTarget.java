package dev.kubeone.manifests.fuzz;

import dev.kubeone.manifests.reading.ManifestProblem;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.manifests.reading.ReadResult;
import java.util.Objects;

/** Verifies that reading any text as a manifest yields either a manifest or errors with source locations. */
final class ManifestTarget {

    private ManifestTarget() {}

    static boolean reads(byte[] input) {
        ReadResult reading = ManifestReader.of(input).named("f").read();
        check(reading);
        return reading.good();
    }

    static void check(ReadResult reading) {
        if (reading.good()) {
            Objects.requireNonNull(reading.manifest(), "neither a manifest nor problems");
        }
        for (ManifestProblem problem : reading.problems()) {
            if (problem.line() < 1 || problem.column() < 1 || problem.message().isBlank()) {
                throw new AssertionError("no place or no message: " + problem);
            }
            if (problem.text().contains("\n")) {
                throw new AssertionError("more than one line: " + problem);
            }
        }
        for (String warning : reading.warnings()) {
            if (warning.isBlank() || warning.contains("\n")) {
                throw new AssertionError("not one line: " + warning);
            }
        }
    }
}
