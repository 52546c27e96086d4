package dev.kubeone.sealing;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;

/** An Ed25519 key for signing requests, stored in a file that is compatible with {@code ssh-keygen}. */
public final class SigningKey {
    private final OpenSshKey key;

    private SigningKey(OpenSshKey key) {
        this.key = key;
    }

    /**
     * Reads a key file.
     *
     * @throws SealingException if the file cannot be read, or the key is encrypted or of another type
     */
    public static SigningKey read(Path file) {
        try {
            return new SigningKey(
                    OpenSshKey.parse(file.toString(), Files.readString(file, StandardCharsets.ISO_8859_1)));
        } catch (IOException unreadable) {
            throw new SealingException(file + " cannot be read", unreadable);
        }
    }

    /**
     * Reads a key file, first creating it with mode 0600 if it does not exist.
     *
     * @throws SealingException if the file cannot be read or created
     */
    public static SigningKey in(Path file) {
        try {
            if (!Files.exists(file)) {
                make(file);
            }
        } catch (IOException unwritable) {
            throw new SealingException(file + " cannot be created", unwritable);
        }
        return read(file);
    }

    /** Returns the key type and public key, as used in {@code authorized_keys} and {@code allowed_signers}. */
    public String publicLine() {
        return SshSignature.KEY_TYPE + " " + Base64.getEncoder().encodeToString(key.publicKey());
    }

    public String fingerprint() {
        return SshSignature.fingerprint(key.publicKey());
    }

    /** Returns a base64 signature that is compatible with {@code ssh-keygen -Y sign -n NAMESPACE}. */
    public String sign(String namespace, byte[] message) {
        var raw = Ed25519.sign(key, SshSignature.signedData(namespace, message));
        return new SshSignature(key.publicKey(), namespace, raw).text();
    }

    // Creates the file atomically and never overwrites a key created by another process.
    private static void make(Path file) throws IOException {
        var mine = PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------"));
        var draft = Files.createTempFile(file.toAbsolutePath().getParent(), "signing-key", ".new", mine);
        try {
            Files.writeString(draft, Ed25519.made().text());
            Files.createLink(file, draft);
        } catch (FileAlreadyExistsException other) {
            // Another process created the key first, so use that one.
        } finally {
            Files.deleteIfExists(draft);
        }
    }
}
