package dev.kubeone.sealing;

import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyFactory;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.SignatureException;
import java.security.interfaces.EdECPrivateKey;
import java.security.spec.EdECPrivateKeySpec;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.NamedParameterSpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.HexFormat;

/** Ed25519 signatures using the JDK provider, with raw 32-byte keys as stored by SSH. */
final class Ed25519 {
    private static final String NAME = "Ed25519";

    /** The X.509 prefix that precedes the 32 bytes of a public key (RFC 8410). */
    private static final byte[] X509 = HexFormat.of().parseHex("302a300506032b6570032100");

    private Ed25519() {}

    /** Generates a key. */
    static OpenSshKey made() {
        try {
            var pair = KeyPairGenerator.getInstance(NAME).generateKeyPair();
            var encoded = pair.getPublic().getEncoded();
            var seed = ((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow();
            return new OpenSshKey(seed, Arrays.copyOfRange(encoded, X509.length, encoded.length));
        } catch (GeneralSecurityException every) {
            throw new IllegalStateException(NAME + " is not available in this JVM", every);
        }
    }

    /** Returns the 64-byte signature. */
    static byte[] sign(OpenSshKey key, byte[] data) {
        try {
            var signature = Signature.getInstance(NAME);
            signature.initSign(KeyFactory.getInstance(NAME)
                    .generatePrivate(new EdECPrivateKeySpec(NamedParameterSpec.ED25519, key.seed())));
            signature.update(data);
            return signature.sign();
        } catch (GeneralSecurityException every) {
            throw new IllegalStateException(NAME + " is not available in this JVM", every);
        }
    }

    /** Verifies a signature. Returns false for a malformed key or signature. */
    static boolean verifies(byte[] point, byte[] data, byte[] raw) {
        try {
            var signature = Signature.getInstance(NAME);
            signature.initVerify(KeyFactory.getInstance(NAME)
                    .generatePublic(new X509EncodedKeySpec(
                            new SshWire().raw(X509).raw(point).bytes())));
            signature.update(data);
            return signature.verify(raw);
        } catch (SignatureException | InvalidKeySpecException | InvalidKeyException none) {
            return false;
        } catch (GeneralSecurityException every) {
            throw new IllegalStateException(NAME + " is not available in this JVM", every);
        }
    }
}
