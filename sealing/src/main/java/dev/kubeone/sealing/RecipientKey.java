package dev.kubeone.sealing;

import com.google.crypto.tink.KeysetHandle;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import java.security.GeneralSecurityException;

/** A key pair for sealing. The public key can be shared, and the private key never leaves the recipient. */
public final class RecipientKey {
    private final KeysetHandle keyset;

    RecipientKey(KeysetHandle keyset) {
        this.keyset = keyset;
    }

    public static RecipientKey generate() {
        try {
            return new RecipientKey(KeysetHandle.generateNew(Hpke.parameters()));
        } catch (GeneralSecurityException cause) {
            throw new SealingException("could not generate a key pair", cause);
        }
    }

    /** Returns the public keyset as JSON, for sealing values that only this key can decrypt. */
    public String publicKeyset() {
        try {
            return TinkJsonProtoKeysetFormat.serializeKeysetWithoutSecret(keyset.getPublicKeysetHandle());
        } catch (GeneralSecurityException cause) {
            throw new SealingException("the public keyset could not be serialized", cause);
        }
    }

    public Opener opener() {
        return new Opener(keyset);
    }
}
