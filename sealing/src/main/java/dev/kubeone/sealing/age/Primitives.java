package dev.kubeone.sealing.age;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.crypto.tink.subtle.Hkdf;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.crypto.AEADBadTagException;
import javax.crypto.Cipher;
import javax.crypto.Mac;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/** The JDK's and Tink's algorithms with the parameters of age. */
final class Primitives {

    static final int KEY = 32;
    static final int TAG = 16;
    static final int NONCE = 12;

    private static final String HMAC = "HmacSHA256";

    private Primitives() {}

    static byte[] derive(byte[] secret, byte[] salt, String label) {
        try {
            return Hkdf.computeHkdf(HMAC, secret, salt, label.getBytes(US_ASCII), KEY);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HKDF is not available", e);
        }
    }

    static byte[] mac(byte[] key, String text) {
        try {
            var mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(key, HMAC));
            return mac.doFinal(text.getBytes(US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("HMAC-SHA256 is not available", e);
        }
    }

    static byte[] encrypt(byte[] key, byte[] nonce, byte[] plain, int length) {
        return crypt(Cipher.ENCRYPT_MODE, key, nonce, plain, length).orElseThrow();
    }

    /** Returns empty if the data is not authentic. */
    static Optional<byte[]> decrypt(byte[] key, byte[] nonce, byte[] sealed, int length) {
        return length < TAG ? Optional.empty() : crypt(Cipher.DECRYPT_MODE, key, nonce, sealed, length);
    }

    private static Optional<byte[]> crypt(int mode, byte[] key, byte[] nonce, byte[] data, int length) {
        try {
            var cipher = Cipher.getInstance("ChaCha20-Poly1305");
            cipher.init(mode, new SecretKeySpec(key, "ChaCha20"), new IvParameterSpec(nonce));
            return Optional.of(cipher.doFinal(data, 0, length));
        } catch (AEADBadTagException notAuthentic) {
            return Optional.empty();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("ChaCha20-Poly1305 is not available", e);
        }
    }

    /** The nonce of a payload block: its number in 11 bytes, and whether it is the last one. */
    static byte[] nonce(long block, boolean last) {
        var nonce = new byte[NONCE];
        for (var n = 0; n < Long.BYTES; n++) {
            nonce[NONCE - 2 - n] = (byte) (block >>> (8 * n));
        }
        nonce[NONCE - 1] = (byte) (last ? 1 : 0);
        return nonce;
    }
}
