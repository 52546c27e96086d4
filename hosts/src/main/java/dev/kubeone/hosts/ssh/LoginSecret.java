package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.KeyAccess;
import dev.kubeone.hosts.Secret;
import java.io.IOException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** A secret of a login, which is specified as {@code env:NAME}, {@code file:PATH} or {@code sealed:…}. */
enum LoginSecret {
    PASSPHRASE("passphrase"),
    SUDO_PASSWORD("sudo password");

    private static final String SEALED = "sealed:";

    private final String title;

    LoginSecret(String title) {
        this.title = title;
    }

    /** For messages: " in env:NAME", or "" if the secret is sealed. */
    static String location(String reference) {
        return reference.startsWith(SEALED) ? "" : " in " + reference;
    }

    /** Resolves a reference that the worker allows. */
    Secret resolve(HostAddress at, String reference, KeyAccess access) {
        if (reference.startsWith("env:")) {
            Identities.requireAllowed(at, access, reference);
            return ofEnvironment(at, reference.substring(4));
        }
        if (reference.startsWith("file:")) {
            Identities.requireAllowed(at, access, reference);
            return ofFile(at, reference.substring(5), access);
        }
        if (reference.startsWith(SEALED)) {
            return access.unseal(reference)
                    .orElseThrow(() -> failure(at, "the " + title + " was sealed for another worker key", null));
        }
        // Do not include the value, which may be the secret itself.
        throw failure(at, "the " + title + " reference does not start with env: or file:", null);
    }

    private Secret ofEnvironment(HostAddress at, String name) {
        var value = System.getenv(name);
        if (value == null) {
            throw failure(at, "the " + title + " variable " + name + " is not set", null);
        }
        return new Secret(value);
    }

    private Secret ofFile(HostAddress at, String path, KeyAccess access) {
        try {
            return new Secret(access.text(Path.of(path)).stripTrailing());
        } catch (IOException e) {
            throw failure(at, "the " + title + " file " + path + " cannot be read", e);
        }
    }

    HostException failure(HostAddress at, String what, @Nullable IOException cause) {
        return Failures.credentials(
                at,
                what,
                "Specify the " + title + " as env:NAME or file:PATH, and provide it on the worker's machine.",
                cause);
    }
}
