package dev.kubeone.sealing;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.Base64;

/** An ssh-ed25519 signature in the format of {@code ssh-keygen -Y sign} (OpenSSH PROTOCOL.sshsig). */
final class SshSignature {
    static final String KEY_TYPE = "ssh-ed25519";

    private static final byte[] MAGIC = "SSHSIG".getBytes(StandardCharsets.US_ASCII);
    private static final int VERSION = 1;
    private static final String HASH = "sha512";

    private final byte[] publicKey;
    private final String namespace;
    private final byte[] raw;

    /**
     * @param publicKey the public key in SSH wire format
     * @param namespace the only namespace in which the signature is valid
     * @param raw the 64-byte signature
     */
    SshSignature(byte[] publicKey, String namespace, byte[] raw) {
        this.publicKey = publicKey;
        this.namespace = namespace;
        this.raw = raw;
    }

    byte[] publicKey() {
        return publicKey;
    }

    String namespace() {
        return namespace;
    }

    /** Returns the data that is signed for a message. */
    static byte[] signedData(String namespace, byte[] message) {
        return new SshWire()
                .raw(MAGIC)
                .string(namespace)
                .string("")
                .string(HASH)
                .string(digest("SHA-512", message))
                .bytes();
    }

    /** Returns the signature as base64 without line breaks. */
    String text() {
        return Base64.getEncoder()
                .encodeToString(new SshWire()
                        .raw(MAGIC)
                        .number(VERSION)
                        .string(publicKey)
                        .string(namespace)
                        .string("")
                        .string(HASH)
                        .string(new SshWire().string(KEY_TYPE).string(raw).bytes())
                        .bytes());
    }

    /** @throws UntrustedException if the signature is malformed or of an unsupported type */
    static SshSignature parse(String text) {
        try {
            var buffer = ByteBuffer.wrap(Base64.getDecoder().decode(text));
            var magic = new byte[MAGIC.length];
            buffer.get(magic);
            if (!Arrays.equals(magic, MAGIC) || buffer.getInt() != VERSION) {
                throw new UntrustedException("the signature is not in the format of ssh-keygen -Y sign");
            }
            var key = SshWire.readString(buffer);
            var namespace = SshWire.readText(buffer);
            var reserved = SshWire.readText(buffer);
            var hash = SshWire.readText(buffer);
            var signature = ByteBuffer.wrap(SshWire.readString(buffer));
            var type = SshWire.readText(signature);
            if (!reserved.isEmpty() || !hash.equals(HASH) || !type.equals(KEY_TYPE)) {
                throw new UntrustedException("the signature is of type " + type + " with " + hash + ", not of type "
                        + KEY_TYPE + " with " + HASH);
            }
            return new SshSignature(key, namespace, SshWire.readString(signature));
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            throw new UntrustedException("the signature is malformed", broken);
        }
    }

    /** Verifies the signature of a message using the embedded public key and namespace. */
    boolean matches(byte[] message) {
        var key = ByteBuffer.wrap(publicKey);
        try {
            return SshWire.readText(key).equals(KEY_TYPE)
                    && Ed25519.verifies(SshWire.readString(key), signedData(namespace, message), raw);
        } catch (BufferUnderflowException noKey) {
            return false;
        }
    }

    /** Returns the fingerprint in the format of {@code ssh-keygen -l}. */
    static String fingerprint(byte[] publicKey) {
        return "SHA256:" + Base64.getEncoder().withoutPadding().encodeToString(digest("SHA-256", publicKey));
    }

    private static byte[] digest(String algorithm, byte[] message) {
        try {
            return MessageDigest.getInstance(algorithm).digest(message);
        } catch (NoSuchAlgorithmException every) {
            throw new IllegalStateException(algorithm + " is not available in this JVM", every);
        }
    }
}
