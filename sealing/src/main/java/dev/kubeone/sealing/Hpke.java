package dev.kubeone.sealing;

import com.google.crypto.tink.hybrid.HpkeParameters;
import com.google.crypto.tink.hybrid.HybridConfig;
import java.security.GeneralSecurityException;

/** The encryption scheme: HPKE (RFC 9180) with X25519, HKDF-SHA256 and AES-256-GCM. */
final class Hpke {
    static {
        try {
            HybridConfig.register();
        } catch (GeneralSecurityException cause) {
            throw new IllegalStateException("hybrid encryption is not available in this JVM", cause);
        }
    }

    private Hpke() {}

    /** Ensures that the scheme is registered with Tink. Repeated calls are cheap. */
    static void ready() {
        // Loading this class registers it.
    }

    static HpkeParameters parameters() throws GeneralSecurityException {
        return HpkeParameters.builder()
                .setKemId(HpkeParameters.KemId.DHKEM_X25519_HKDF_SHA256)
                .setKdfId(HpkeParameters.KdfId.HKDF_SHA256)
                .setAeadId(HpkeParameters.AeadId.AES_256_GCM)
                .setVariant(HpkeParameters.Variant.TINK)
                .build();
    }
}
