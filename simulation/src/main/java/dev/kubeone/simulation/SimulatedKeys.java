package dev.kubeone.simulation;

import static java.nio.charset.StandardCharsets.US_ASCII;

import dev.kubeone.catalog.resources.Resource;
import dev.kubeone.model.digest.Sha256;
import java.math.BigInteger;
import java.security.AlgorithmParameters;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.spec.ECGenParameterSpec;
import java.security.spec.ECParameterSpec;
import java.security.spec.ECPrivateKeySpec;
import java.util.Arrays;
import java.util.Base64;
import java.util.stream.Collectors;

/**
 * The CAs and keys that an operator can fetch from a simulated cluster. They are all one key pair, which protects
 * nothing: its private key is the digest of a constant. It is unrelated to {@link SimulatedCa}, which cannot sign.
 */
final class SimulatedKeys {
    private static final String SEED = "kubeone simulated signing CA";

    private SimulatedKeys() {}

    /** Returns the output of {@code read-keys.sh} for paths that are separated by spaces. */
    static String output(String files) {
        return Arrays.stream(files.split(" "))
                .map(file -> file + " "
                        + Base64.getEncoder().encodeToString(content(file).getBytes(US_ASCII)) + "\n")
                .collect(Collectors.joining());
    }

    private static String content(String file) {
        return file.endsWith(".key") ? key() : certificate();
    }

    static String certificate() {
        return new Resource(SimulatedKeys.class, "signing-ca.crt").text();
    }

    private static String key() {
        try {
            var curve = AlgorithmParameters.getInstance("EC");
            curve.init(new ECGenParameterSpec("secp256r1"));
            var secret = new BigInteger(Sha256.hex(SEED.getBytes(US_ASCII)), 16);
            var key = KeyFactory.getInstance("EC")
                    .generatePrivate(new ECPrivateKeySpec(secret, curve.getParameterSpec(ECParameterSpec.class)));
            var body = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(key.getEncoded());
            return "-----BEGIN PRIVATE KEY-----\n" + body + "\n-----END PRIVATE KEY-----\n";
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("the P-256 curve is unavailable", e);
        }
    }
}
