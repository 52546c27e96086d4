package dev.kubeone.workflows.payloads;

import dev.kubeone.model.failure.FailureKind;
import java.security.GeneralSecurityException;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import javax.crypto.Cipher;
import javax.crypto.SecretKey;
import javax.crypto.spec.GCMParameterSpec;

/**
 * Encrypts payloads with AES-256-GCM before storing them, using a key that clients and workers share. Payloads contain
 * hostnames, user names and versions.
 */
final class EncryptedPayloads implements PayloadStore {
    private static final String CIPHER = "AES/GCM/NoPadding";
    private static final int NONCE = 12;
    private static final int TAG_BITS = 128;

    private final PayloadStore store;
    private final SecretKey key;
    private final SecureRandom random = new SecureRandom();

    EncryptedPayloads(PayloadStore store, SecretKey key) {
        this.store = store;
        this.key = key;
    }

    @Override
    public void put(Key place, byte[] bytes) {
        var nonce = new byte[NONCE];
        random.nextBytes(nonce);
        var sealed = crypt(Cipher.ENCRYPT_MODE, place, nonce, bytes, 0);
        var all = Arrays.copyOf(nonce, NONCE + sealed.length);
        System.arraycopy(sealed, 0, all, NONCE, sealed.length);
        store.put(place, all);
    }

    @Override
    public byte[] get(Key place) {
        var all = store.get(place);
        return crypt(Cipher.DECRYPT_MODE, place, Arrays.copyOf(all, NONCE), all, Math.min(NONCE, all.length));
    }

    private byte[] crypt(int mode, Key place, byte[] nonce, byte[] bytes, int from) {
        try {
            var cipher = Cipher.getInstance(CIPHER);
            cipher.init(mode, key, new GCMParameterSpec(TAG_BITS, nonce));
            return cipher.doFinal(bytes, from, bytes.length - from);
        } catch (GeneralSecurityException e) {
            throw FailureKind.CREDENTIALS.error(
                    "decrypt a payload of " + place.owner(),
                    "",
                    "it was encrypted with a different key or has been modified",
                    "use the same KUBEONE_PAYLOADS_KEY on all clients and workers, then retry",
                    e);
        }
    }

    @Override
    public List<String> owners() {
        return store.owners();
    }

    @Override
    public List<Kept> of(String owner) {
        return store.of(owner);
    }

    @Override
    public void remove(Key place) {
        store.remove(place);
    }
}
