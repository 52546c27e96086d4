package dev.kubeone.manifests.fuzz;

import java.util.Locale;

/** A reader and the invariants that it must satisfy for any input. */
enum Target {
    MANIFEST,
    MIGRATION,
    TERRAFORM;

    /**
     * Reads the input and enforces the CPU time and memory limits.
     *
     * @return whether the input produced a usable result rather than only errors
     * @throws AssertionError if the reader violates an invariant; any other exception is also a violation
     */
    boolean reads(byte[] input) {
        Spent before = Spent.byThisThread();
        boolean good = answers(input);
        Spent.byThisThread().since(before).mustBeWithin(input.length);
        return good;
    }

    /** Like {@link #reads}, but without resource limits. */
    boolean answers(byte[] input) {
        return switch (this) {
            case MANIFEST -> ManifestTarget.reads(input);
            case MIGRATION -> MigrationTarget.reads(input);
            case TERRAFORM -> TerraformTarget.reads(input);
        };
    }

    /** Returns the name used for the corpus directory and on the command line. */
    String title() {
        return name().toLowerCase(Locale.ROOT);
    }
}
