package dev.kubeone.helm;

import com.marcnuri.helm.Helm;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Loads the native Helm library, which is not available on every platform. */
public final class NativeHelm {
    private NativeHelm() {}

    /** Returns why Helm is unavailable, or empty if it works. Loads the library, which takes a second or more. */
    public static Optional<String> whyNot() {
        return Optional.ofNullable(Loaded.PROBLEM);
    }

    /** Loads the library once, on first use. */
    private static final class Loaded {
        static final @Nullable String PROBLEM = problem();

        private static @Nullable String problem() {
            try {
                TerminationSignals.giveBack();
                Helm.version().call();
                TerminationSignals.giveBack();
                return null;
            } catch (RuntimeException | LinkageError e) {
                // helm-java loads the library in a static initializer.
                var failure = e instanceof ExceptionInInitializerError && e.getCause() != null ? e.getCause() : e;
                return "the Helm library cannot run on " + System.getProperty("os.name") + " "
                        + System.getProperty("os.arch") + ": "
                        + String.valueOf(failure.getMessage())
                                .lines()
                                .findFirst()
                                .orElse("");
            }
        }
    }
}
