package dev.kubeone.sealing;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Base64;

/**
 * An unencrypted Ed25519 key in OpenSSH format (PROTOCOL.key). It is parsed here because loading the signed JAR of a
 * library that supports the format adds up to half a second to every command.
 */
final class OpenSshKey {
    private static final int HALF = 32;
    private static final String BEGIN = "-----BEGIN OPENSSH PRIVATE KEY-----\n";
    private static final String END = "\n-----END OPENSSH PRIVATE KEY-----\n";
    private static final byte[] MAGIC = "openssh-key-v1\0".getBytes(StandardCharsets.US_ASCII);
    private static final String PLAIN = "none";
    private static final int BLOCK = 8;

    private final byte[] seed;
    private final byte[] point;

    /**
     * @param seed the 32-byte private key seed
     * @param point the 32-byte public key
     */
    OpenSshKey(byte[] seed, byte[] point) {
        this.seed = seed;
        this.point = point;
    }

    byte[] seed() {
        return seed;
    }

    /** @throws SealingException if the key is malformed, encrypted or of another type */
    static OpenSshKey parse(String file, String text) {
        var lines = text.replace("\r", "").strip() + "\n";
        if (!lines.startsWith(BEGIN) || !lines.endsWith(END)) {
            throw new SealingException(file + " does not contain a private key in OpenSSH format");
        }
        try {
            var content = lines.substring(BEGIN.length(), lines.length() - END.length());
            return read(file, ByteBuffer.wrap(Base64.getMimeDecoder().decode(content)));
        } catch (BufferUnderflowException | IllegalArgumentException broken) {
            throw new SealingException(file + " cannot be read: the key is truncated or corrupt", broken);
        }
    }

    private static OpenSshKey read(String file, ByteBuffer buffer) {
        var magic = new byte[MAGIC.length];
        buffer.get(magic);
        if (!Arrays.equals(magic, MAGIC)) {
            throw new IllegalArgumentException("not openssh-key-v1");
        }
        var cipher = SshWire.readText(buffer);
        SshWire.readString(buffer);
        SshWire.readString(buffer);
        if (!cipher.equals(PLAIN)) {
            throw new SealingException(file + " cannot be used: it is protected by a passphrase");
        }
        if (buffer.getInt() != 1) {
            throw new IllegalArgumentException("expected exactly one key");
        }
        SshWire.readString(buffer);
        return half(file, ByteBuffer.wrap(SshWire.readString(buffer)));
    }

    private static OpenSshKey half(String file, ByteBuffer secret) {
        var check = secret.getInt();
        if (check != secret.getInt()) {
            throw new IllegalArgumentException("check integers do not match");
        }
        if (!SshWire.readText(secret).equals(SshSignature.KEY_TYPE)) {
            throw new SealingException(
                    file + " contains an unsupported key type; " + SshSignature.KEY_TYPE + " is required");
        }
        var point = SshWire.readString(secret);
        var both = SshWire.readString(secret);
        if (point.length != HALF || both.length != 2 * HALF) {
            throw new IllegalArgumentException("invalid Ed25519 key length");
        }
        return new OpenSshKey(Arrays.copyOf(both, HALF), point);
    }

    /** Returns the content of the key file. */
    String text() {
        var check = new SecureRandom().nextInt();
        var secret = new SshWire()
                .number(check)
                .number(check)
                .string(SshSignature.KEY_TYPE)
                .string(point)
                .string(new SshWire().raw(seed).raw(point).bytes())
                .string("");
        for (byte next = 1; secret.bytes().length % BLOCK != 0; next++) {
            secret.raw(new byte[] {next});
        }
        var all = new SshWire()
                .raw(MAGIC)
                .string(PLAIN)
                .string(PLAIN)
                .string("")
                .number(1)
                .string(publicKey())
                .string(secret.bytes())
                .bytes();
        return BEGIN + Base64.getMimeEncoder(70, new byte[] {'\n'}).encodeToString(all) + END;
    }

    /** Returns the public key in SSH wire format. */
    byte[] publicKey() {
        return new SshWire().string(SshSignature.KEY_TYPE).string(point).bytes();
    }

    /** Returns only the fingerprint, so that the key cannot be logged by accident. */
    @Override
    public String toString() {
        return SshSignature.fingerprint(publicKey());
    }
}
