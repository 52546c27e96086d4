package dev.kubeone.sealing.age;

import com.google.crypto.tink.subtle.X25519;
import java.security.InvalidKeyException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** A private key, which age calls an identity. Its public key is called a recipient. */
public final class AgeKey {

    private static final String PRIVATE = "age-secret-key-";
    private static final String PUBLIC = "age";

    private final byte[] secret;

    private AgeKey(byte[] secret) {
        this.secret = secret.clone();
    }

    public static AgeKey generate() {
        return new AgeKey(X25519.generatePrivateKey());
    }

    /** @param secret 32 secret, uniformly random bytes */
    public static AgeKey of(byte[] secret) {
        return new AgeKey(secret);
    }

    /** Returns the valid keys in a file written by {@link #file} or by age-keygen. */
    public static List<AgeKey> parse(String file) {
        return file.lines()
                .flatMap(line -> Bech32.decode(PRIVATE, line.strip(), Primitives.KEY).stream())
                .map(AgeKey::new)
                .toList();
    }

    /** Whether the text is a public key to which a file can be encrypted. */
    public static boolean isRecipient(String text) {
        return text.startsWith(PUBLIC)
                && publicKey(text).flatMap(generate()::agree).isPresent();
    }

    /** Returns the public key, such as "age1ql3z…". */
    public String recipient() {
        return Bech32.encode(PUBLIC, publicKey());
    }

    /** Returns the content of a key file, which includes the private key. */
    public String file() {
        return "# public key: " + recipient() + "\n"
                + Bech32.encode(PRIVATE, secret).toUpperCase(Locale.ROOT) + "\n";
    }

    static Optional<byte[]> publicKey(String recipient) {
        return Bech32.decode(PUBLIC, recipient, Primitives.KEY);
    }

    byte[] publicKey() {
        try {
            return X25519.publicFromPrivate(secret);
        } catch (InvalidKeyException e) {
            throw new IllegalStateException("a private key must have 32 bytes", e);
        }
    }

    /** Returns the shared secret, or empty if the other key has the wrong length or a low order. */
    Optional<byte[]> agree(byte[] other) {
        try {
            return Optional.of(X25519.computeSharedSecret(secret, other));
        } catch (InvalidKeyException unusable) {
            return Optional.empty();
        }
    }

    @Override
    public String toString() {
        return "the key of " + recipient();
    }
}
