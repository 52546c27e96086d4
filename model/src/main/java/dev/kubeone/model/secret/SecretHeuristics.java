package dev.kubeone.model.secret;

import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Detects secrets in fields with externally defined schemas, such as provider settings, chart values and addon
 * parameters. Parsing and masking share these rules so that a value is masked consistently.
 */
public final class SecretHeuristics {
    /** Matched against the lowercase letters of a key, because providers treat {@code Password} as {@code password}. */
    private static final Pattern KEY =
            Pattern.compile("pass|pwd|.*(passwords?|passwd|passphrase|secrets?|tokens?|apikeys?"
                    + "|accesskeys?|accesskeyid|secretkeys?|privatekeys?|encryptionkeys?|signingkeys?|credentials?|serviceaccount"
                    + "|kubeconfig|dockerconfigjson)");

    private static final Pattern IN_URL = Pattern.compile("//[^/@\\s]+@");
    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----");

    private SecretHeuristics() {}

    /** Whether a value under this key is a secret. */
    public static boolean inKey(String key) {
        return KEY.matcher(key.toLowerCase(Locale.ROOT).replaceAll("[^a-z]", ""))
                .matches();
    }

    /** Whether a value contains a private key or a URL with credentials, regardless of its key. */
    public static boolean inText(String text) {
        return PRIVATE_KEY.matcher(text).find() || IN_URL.matcher(text).find();
    }

    /** Whether a value is a secret, based on its key or content. Booleans are never secrets. */
    public static boolean shown(String key, String text) {
        boolean says = !text.isEmpty() && !text.equals("true") && !text.equals("false");
        return says && (inKey(key) || inText(text));
    }

    /** Replaces credentials in URLs with {@code mask}, or the entire text if it contains a private key. */
    public static String masked(String text, String mask) {
        return PRIVATE_KEY.matcher(text).find() ? mask : IN_URL.matcher(text).replaceAll("//" + mask + "@");
    }
}
