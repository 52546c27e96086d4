package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Resolves secret references to values. */
public final class Secrets {
    /** Resolves environment variables and files, but not sealed values. */
    public static final Secrets WITHOUT_KEY = new Secrets(Optional.empty());

    private final Optional<SealedValues> key;

    private Secrets(Optional<SealedValues> key) {
        this.key = key;
    }

    /** @param key opens {@code sealed:…} references */
    public static Secrets openedWith(SealedValues key) {
        return new Secrets(Optional.of(key));
    }

    /**
     * Resolves an {@code env:NAME}, {@code file:PATH} or {@code sealed:…} reference on this worker. An empty reference
     * yields an empty value.
     *
     * @throws OperatorException of kind CREDENTIALS, which includes the reference but never a value
     */
    public Secret resolve(String reference) {
        if (reference.isEmpty()) {
            return new Secret("");
        }
        if (reference.startsWith("env:")) {
            var value = System.getenv(reference.substring(4));
            if (value == null) {
                throw missing(reference, "the variable is not set in the worker's environment");
            }
            return new Secret(value);
        }
        if (reference.startsWith("file:")) {
            return file(reference);
        }
        if (reference.startsWith("sealed:")) {
            return opened(reference);
        }
        throw missing("a secret in the manifest", "it is not a reference of the form env:NAME or file:PATH");
    }

    /** Returns a keyed digest that reveals nothing about the text, or "" if the worker has no key. */
    public String code(Secret text) {
        return key.map(keys -> keys.code(text.reveal())).orElse("");
    }

    private Secret opened(String reference) {
        var keys = key.orElseThrow(() -> missing("a sealed secret", "this worker has no key"));
        return keys.open(reference);
    }

    private static Secret file(String reference) {
        try {
            return new Secret(Files.readString(Path.of(reference.substring(5))).strip());
        } catch (IOException e) {
            throw missing(
                    reference,
                    "the worker cannot read the file (" + e.getClass().getSimpleName() + ")");
        }
    }

    private static OperatorException missing(String reference, String why) {
        return new OperatorException(
                FailureKind.CREDENTIALS,
                "resolve " + reference,
                "",
                why,
                "make the secret available to the worker, then retry");
    }
}
