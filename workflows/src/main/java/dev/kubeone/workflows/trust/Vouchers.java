package dev.kubeone.workflows.trust;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/**
 * Lets workers of one namespace know later what one of them has seen proven, when the server no longer keeps what proved
 * it.
 */
public interface Vouchers {
    /** Codes of a text that only these workers can make: by the key in use first, then by former ones. */
    List<String> codes(String text);

    /** Whether one of these workers has made this code of the text. */
    default boolean accepts(String text, String code) {
        var given = code.getBytes(StandardCharsets.UTF_8);
        return codes(text).stream().anyMatch(own -> MessageDigest.isEqual(own.getBytes(StandardCharsets.UTF_8), given));
    }
}
