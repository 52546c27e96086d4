package dev.kubeone.helm;

import com.marcnuri.helm.Helm;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Helm's native code: for some systems there is none. */
public final class NativeHelm {
    private NativeHelm() {}

    /** Why it does not run here, in one sentence, or empty where it does. Loads it: that takes a second or more. */
    public static Optional<String> whyNot() {
        return Optional.ofNullable(Loaded.PROBLEM);
    }

    /** Tried at first use, and once. */
    private static final class Loaded {
        static final @Nullable String PROBLEM = problem();

        private static @Nullable String problem() {
            // The library would else download what it does not find on the class path.
            System.setProperty("com.marcnuri.jkube-helm.skipRemoteJar", "true");
            try {
                TerminationSignals.giveBack();
                Helm.version().call();
                TerminationSignals.giveBack();
                UnpackedLibrary.remove();
                return null;
            } catch (RuntimeException | LinkageError e) {
                return "Helm's library does not run on " + System.getProperty("os.name") + " "
                        + System.getProperty("os.arch") + ": "
                        + String.valueOf(e.getMessage()).lines().findFirst().orElse("");
            }
        }
    }
}
