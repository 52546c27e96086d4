package dev.kubeone.workflows.backup;

import dev.kubeone.model.digest.Sha256;
import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.util.HexFormat;

/** Computes the SHA-256 of the bytes that pass through it. */
public final class DigestedOutput extends DigestOutputStream {

    public DigestedOutput(OutputStream sink) {
        super(sink, Sha256.create());
    }

    /** Returns the digest in hex. Call this once, after the last byte. */
    public String sha256() {
        return HexFormat.of().formatHex(getMessageDigest().digest());
    }
}
