package dev.kubeone.workflows.trust;

import io.temporal.api.common.v1.Payloads;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the digest of a workflow's input from the exact bytes that the server stores. */
final class InputDigest {
    private InputDigest() {}

    /** {@code sha256:…} over each payload's length and bytes. */
    static String of(Payloads input) {
        var digest = sha256();
        for (var payload : input.getPayloadsList()) {
            var bytes = payload.getData().toByteArray();
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
            digest.update(bytes);
        }
        return "sha256:" + HexFormat.of().formatHex(digest.digest());
    }

    private static MessageDigest sha256() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException every) {
            throw new IllegalStateException("SHA-256 is not available", every);
        }
    }
}
