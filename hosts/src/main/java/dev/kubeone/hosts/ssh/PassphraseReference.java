package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Resolves a key passphrase reference of the form {@code env:NAME}, {@code file:PATH} or {@code sealed:…}. */
final class PassphraseReference {
    private static final String SEALED = "sealed:";

    private PassphraseReference() {}

    /** For messages: " in env:NAME", or "" if the passphrase is sealed. */
    static String location(HostAddress at) {
        return at.passphrase().startsWith(SEALED) ? "" : " in " + at.passphrase();
    }

    /** Returns empty if no passphrase is configured. */
    static Optional<Secret> resolve(HostAddress at, KeyAccess access) {
        var reference = at.passphrase();
        if (reference.isBlank()) {
            return Optional.empty();
        }
        if (reference.startsWith("env:")) {
            return Optional.of(ofEnvironment(at, reference.substring(4)));
        }
        if (reference.startsWith("file:")) {
            return Optional.of(ofFile(at, reference.substring(5)));
        }
        if (reference.startsWith(SEALED)) {
            return Optional.of(access.unseal(reference)
                    .orElseThrow(() -> failure(at, "the passphrase was sealed for another worker key", null)));
        }
        // Do not include the value, which may be the passphrase itself.
        throw failure(at, "the passphrase reference does not start with env: or file:", null);
    }

    private static Secret ofEnvironment(HostAddress at, String name) {
        var value = System.getenv(name);
        if (value == null) {
            throw failure(at, "the passphrase variable " + name + " is not set", null);
        }
        return new Secret(value);
    }

    private static Secret ofFile(HostAddress at, String path) {
        try {
            return new Secret(Files.readString(Path.of(path)).stripTrailing());
        } catch (IOException e) {
            throw failure(at, "the passphrase file " + path + " cannot be read", e);
        }
    }

    private static HostException failure(HostAddress at, String what, @Nullable IOException cause) {
        return Failures.credentials(
                at,
                what,
                "Specify the passphrase as env:NAME or file:PATH, and provide it on the worker's machine.",
                cause);
    }
}
