package dev.kubeone.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.HybridDecrypt;
import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.RegistryConfiguration;
import java.security.GeneralSecurityException;
import java.util.Base64;

/** Decrypts values that were sealed for one key. */
public final class Opener {
    private final KeysetHandle keyset;

    Opener(KeysetHandle keyset) {
        this.keyset = keyset;
    }

    /**
     * Decrypts a sealed value.
     *
     * @throws SealingException if the value is malformed, was modified, or was sealed with a different key or context
     */
    public byte[] open(String sealed, String context) {
        try {
            return keyset.getPrimitive(RegistryConfiguration.get(), HybridDecrypt.class)
                    .decrypt(cipherOf(sealed), context.getBytes(UTF_8));
        } catch (GeneralSecurityException cause) {
            throw new SealingException(
                    "the sealed value could not be decrypted: it was modified, or sealed for another key or purpose",
                    cause);
        }
    }

    private static byte[] cipherOf(String sealed) {
        if (!sealed.startsWith(Sealer.PREFIX)) {
            throw new SealingException("not a sealed value: it does not start with " + Sealer.PREFIX);
        }
        try {
            return Base64.getDecoder().decode(sealed.substring(Sealer.PREFIX.length()));
        } catch (IllegalArgumentException cause) {
            throw new SealingException("not a sealed value: invalid base64", cause);
        }
    }
}
