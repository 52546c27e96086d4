package dev.kubeone.workflows.trust;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;

/** Lets the workers of a namespace trust an earlier verification after the server has deleted the original proof. */
public interface Vouchers {
    /**
     * Returns authentication codes that only these workers can generate, for the current key first and then for former
     * keys.
     */
    List<String> codes(String text);

    /** Returns whether one of these workers generated the code for this text. */
    default boolean accepts(String text, String code) {
        var given = code.getBytes(StandardCharsets.UTF_8);
        return codes(text).stream().anyMatch(own -> MessageDigest.isEqual(own.getBytes(StandardCharsets.UTF_8), given));
    }
}
