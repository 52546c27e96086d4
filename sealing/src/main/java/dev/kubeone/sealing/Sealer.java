package dev.kubeone.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.crypto.tink.HybridEncrypt;
import com.google.crypto.tink.RegistryConfiguration;
import com.google.crypto.tink.TinkJsonProtoKeysetFormat;
import java.security.GeneralSecurityException;
import java.util.Base64;

/** Encrypts values for the holder of a private key. */
public final class Sealer {
    /** The prefix of every sealed value. */
    public static final String PREFIX = "sealed:";

    private Sealer() {}

    /**
     * Seals a value so that only the holder of the private keyset can read it.
     *
     * @param publicKeyset the recipient's public keyset as JSON
     * @param context the purpose of the value; decryption with a different context fails
     * @return {@code sealed:} followed by base64; the result differs on every call
     */
    public static String seal(String publicKeyset, byte[] plain, String context) {
        Hpke.ready();
        try {
            var cipher = TinkJsonProtoKeysetFormat.parseKeysetWithoutSecret(publicKeyset)
                    .getPrimitive(RegistryConfiguration.get(), HybridEncrypt.class)
                    .encrypt(plain, context.getBytes(UTF_8));
            return PREFIX + Base64.getEncoder().encodeToString(cipher);
        } catch (GeneralSecurityException cause) {
            throw new SealingException("the value could not be sealed: the public keyset is invalid", cause);
        }
    }
}
