package dev.kubeone.hosts;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Controls which local files and variables a {@link HostAddress} may use to log in. */
public interface KeyAccess {
    /** Allows every file and variable, and has no key for sealed passphrases. */
    KeyAccess UNRESTRICTED = new KeyAccess() {
        @Override
        public Optional<String> refusal(String source) {
            return Optional.empty();
        }

        @Override
        public Optional<Secret> unseal(String reference) {
            return Optional.empty();
        }

        @Override
        public String text(Path file) throws IOException {
            return Files.readString(file);
        }
    };

    /**
     * Returns why a source must not be used, or empty if it may be.
     *
     * @param source the path of a key, certificate or agent socket, or {@code env:NAME} or {@code file:PATH}
     */
    Optional<String> refusal(String source);

    /** Decrypts a {@code sealed:…} passphrase. Returns empty if it was sealed for another key. */
    Optional<Secret> unseal(String reference);

    /** Reads a file with a password or a passphrase. */
    String text(Path file) throws IOException;
}
