package dev.kubeone.manifests.fuzz;

import java.util.Locale;

/**
 * The Jazzer entry point, which passes each input to the reader named in {@code --target_args}. Jazzer's own heap and
 * time limits apply here, because its class instrumentation must not count against the reader's limits.
 */
public final class Fuzzed {
    private static Target target;

    private Fuzzed() {}

    public static void fuzzerInitialize(String[] args) {
        target = Target.valueOf(args[0].toUpperCase(Locale.ROOT));
    }

    public static void fuzzerTestOneInput(byte[] input) {
        target.answers(input);
    }
}
