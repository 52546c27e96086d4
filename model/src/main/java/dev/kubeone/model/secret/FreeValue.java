package dev.kubeone.model.secret;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * The meaning of a string in a field that accepts both text and secret references.
 *
 * <p>{@code env:NAME} and {@code file:PATH} are references under a key that names a secret, and so is {@code env:NAME}
 * in an addon parameter or with an uppercase name. Elsewhere they are references only if the variable or file exists.
 * The prefixes {@code text:} and {@code ref:} override this rule.
 *
 * @param text the string without its {@code text:} or {@code ref:} prefix
 */
public record FreeValue(Kind kind, String text) {
    public static final String TEXT = "text:";
    public static final String REF = "ref:";

    /** Only these strings need {@code text:}, so a value such as {@code text:plain} keeps its prefix. */
    private static final Pattern PREFIXED =
            Pattern.compile("(text:|ref:)*+(env|file|sealed|beside):.*", Pattern.DOTALL);

    /** A secret field of the manifest that is embedded in a MachineDeployment. */
    private static final String CLOUD_CONFIG = "overwriteCloudConfig";

    /** The key and tag of a sealed value alone are longer than this. */
    private static final int SHORTEST_SEALED = 64;

    public enum Kind {
        TEXT,
        REFERENCE,
        /** A reference if its variable or file exists, and otherwise text. */
        EITHER
    }

    /** The kind of field that contains a string. */
    public enum Place {
        /** A field that the manifest's schema declares as a secret. */
        SECRET,
        PARAMETER,
        /** Inline Helm values and the settings of machines. */
        VALUE,
        /** A Helm values file in JSON, which the client sends unchanged. */
        FILE
    }

    /** @param key the closest mapping key above the string */
    public static FreeValue of(Place place, String key, String written) {
        if (written.startsWith(TEXT) && isPrefixed(written)) {
            return new FreeValue(Kind.TEXT, written.substring(TEXT.length()));
        }
        if (written.startsWith(REF) && SecretRef.looksLike(written.substring(REF.length()))) {
            return new FreeValue(Kind.REFERENCE, written.substring(REF.length()));
        }
        if (place == Place.FILE && needsEscape(place, key, written)) {
            return new FreeValue(Kind.TEXT, written);
        }
        var kind = SecretRef.parse(written)
                .map(reference -> namesSecret(place, key) ? Kind.REFERENCE : kind(place, reference))
                .orElse(Kind.TEXT);
        return new FreeValue(kind, written);
    }

    private static Kind kind(Place place, SecretRef reference) {
        return switch (reference.source()) {
            case SEALED -> Kind.REFERENCE;
            case FILE -> Kind.EITHER;
            case ENV -> place == Place.PARAMETER || isUppercase(reference.value()) ? Kind.REFERENCE : Kind.EITHER;
        };
    }

    /**
     * Whether a client must mark the string as text: a {@code file://} URL, or {@code sealed:} without a ciphertext.
     * Workers do not decide this, because stored requests may use such a URL as a reference.
     */
    public static boolean needsEscape(Place place, String key, String written) {
        return !namesSecret(place, key)
                && (written.startsWith("file://")
                        || (written.startsWith("sealed:") && written.length() < SHORTEST_SEALED));
    }

    /** Returns a string with the same meaning under any key. */
    public String explicit() {
        return switch (kind) {
            case TEXT -> isPrefixed(text) ? TEXT + text : text;
            case REFERENCE -> REF + text;
            case EITHER -> text;
        };
    }

    private static boolean namesSecret(Place place, String key) {
        return place == Place.SECRET || key.equals(CLOUD_CONFIG) || SecretHeuristics.inKey(key);
    }

    private static boolean isPrefixed(String text) {
        return PREFIXED.matcher(text).matches();
    }

    private static boolean isUppercase(String name) {
        return name.equals(name.toUpperCase(Locale.ROOT));
    }
}
