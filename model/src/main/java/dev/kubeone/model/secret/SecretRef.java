package dev.kubeone.model.secret;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A reference to a secret. It never contains the plaintext, so it is safe to store, display and log.
 *
 * @param value a variable name, a file path or the sealed text
 */
public record SecretRef(Source source, String value) {
    /** Finds sealed references in a document. Shorter text cannot be a ciphertext. */
    public static final Pattern SEALED_IN_TEXT = Pattern.compile("sealed:[A-Za-z0-9+/=_-]{40,}");

    private static final Pattern VARIABLE = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
    private static final Pattern SEALED = Pattern.compile("[A-Za-z0-9+/=_-]+");

    /** No ciphertext contains this character. */
    private static final String ORIGIN = "_";

    private static final Pattern WITH_ORIGIN =
            Pattern.compile("sealed:[^_]+" + ORIGIN + "((?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}[A-Za-z0-9+/=]=)?)");

    /** Where the secret is stored. */
    public enum Source {
        /** An environment variable on the worker. */
        ENV("env:"),
        /** A file on the worker. A trailing newline is not part of the secret. */
        FILE("file:"),
        /** The value itself, encrypted for the worker. */
        SEALED("sealed:");

        private final String prefix;

        Source(String prefix) {
            this.prefix = prefix;
        }
    }

    /** Parses a reference. Returns empty for any other text, which may be a plaintext secret. */
    public static Optional<SecretRef> parse(String text) {
        for (Source source : Source.values()) {
            if (text.startsWith(source.prefix)) {
                String value = text.substring(source.prefix.length());
                return wellFormed(source, value) ? Optional.of(new SecretRef(source, value)) : Optional.empty();
            }
        }
        return Optional.empty();
    }

    /** Marks a sealed value with the reference that the client resolved, as the manifest has it. */
    public static String withOrigin(String sealed, String reference) {
        return sealed + ORIGIN + Base64.getEncoder().encodeToString(reference.getBytes(UTF_8));
    }

    /**
     * Returns the reference that a sealed value stands for, such as {@code env:NAME}, or {@link SudoPasswords#PROMPT}. Empty for
     * a literal secret, a value that an earlier release sealed, and any other text.
     */
    public static Optional<String> origin(String text) {
        var marked = WITH_ORIGIN.matcher(text);
        return marked.matches()
                ? Optional.of(new String(Base64.getDecoder().decode(marked.group(1)), UTF_8))
                : Optional.empty();
    }

    /** Whether the text has a reference prefix, even if it is malformed. */
    public static boolean looksLike(String text) {
        return Stream.of(Source.values()).anyMatch(source -> text.startsWith(source.prefix));
    }

    private static boolean wellFormed(Source source, String value) {
        return switch (source) {
            case ENV -> VARIABLE.matcher(value).matches();
            case FILE -> !value.isBlank() && value.chars().noneMatch(Character::isISOControl);
            case SEALED -> SEALED.matcher(value).matches();
        };
    }

    /** Formats the reference so that {@link #parse} can read it. */
    public String text() {
        return source.prefix + value;
    }
}
