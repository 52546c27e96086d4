package dev.kubeone.simulation;

import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.model.digest.Sha256;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** The CA certificate that all simulated clusters share. It has no private key. */
final class SimulatedCa {
    private SimulatedCa() {}

    static String pem() {
        return new Resource(SimulatedCa.class, "ca.crt").text();
    }

    /** Digest of the file, as observers report it. */
    static String fileDigest() {
        return Sha256.hex(pem().getBytes(StandardCharsets.US_ASCII));
    }

    /** The certificate encoded for a kubeconfig. */
    static String base64() {
        return Base64.getEncoder().encodeToString(pem().getBytes(StandardCharsets.US_ASCII));
    }
}
