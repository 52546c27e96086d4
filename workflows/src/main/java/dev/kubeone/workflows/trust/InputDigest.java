package dev.kubeone.workflows.trust;

import dev.kubeone.model.digest.Sha256;
import io.temporal.api.common.v1.Payloads;
import java.nio.ByteBuffer;
import java.util.HexFormat;

/** Computes the digest of a workflow's input from the exact bytes that the server stores. */
final class InputDigest {
    private InputDigest() {}

    /** {@code sha256:…} over each payload's length and bytes. */
    static String of(Payloads input) {
        var digest = Sha256.create();
        for (var payload : input.getPayloadsList()) {
            var bytes = payload.getData().toByteArray();
            digest.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(bytes.length).array());
            digest.update(bytes);
        }
        return "sha256:" + HexFormat.of().formatHex(digest.digest());
    }
}
