package dev.kubeone.workflows.backup;

import java.io.OutputStream;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the SHA-256 of the bytes that pass through it. */
public final class DigestedOutput extends DigestOutputStream {

    public DigestedOutput(OutputStream sink) {
        super(sink, newDigest());
    }

    /** Returns the digest in hex. Call this once, after the last byte. */
    public String sha256() {
        return HexFormat.of().formatHex(getMessageDigest().digest());
    }

    private static MessageDigest newDigest() {
        try {
            return MessageDigest.getInstance("SHA-256");
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("SHA-256 is not available", e);
        }
    }
}
