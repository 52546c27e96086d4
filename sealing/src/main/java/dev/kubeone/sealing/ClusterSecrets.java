package dev.kubeone.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.Base64;
import java.util.function.BiFunction;

/**
 * Seals the secrets of a manifest for one cluster, so that a signer of other clusters cannot have them decrypted. The form is
 * {@code sealed:NAME-CIPHERTEXT}, with both parts in base64. Values that released clients have sealed have no name.
 * A suffix {@code _ORIGIN} names the reference that the value came from, and is not encrypted.
 */
public final class ClusterSecrets {
    private ClusterSecrets() {}

    public static String seal(String publicKeyset, String cluster, String secret) {
        return seal(publicKeyset, cluster, secret.getBytes(UTF_8));
    }

    public static String seal(String publicKeyset, String cluster, byte[] secret) {
        var prefix = prefix(cluster);
        var sealed = Sealer.seal(publicKeyset, secret, WorkerKey.PURPOSE + prefix);
        return prefix + sealed.substring(Sealer.PREFIX.length());
    }

    /** Whether a value names the cluster. One whose name was changed cannot be decrypted. */
    public static boolean isFor(String cluster, String sealed) {
        return sealed.startsWith(prefix(cluster));
    }

    /** @param decrypt takes a sealed value and its context, as {@link Opener#open} does */
    public static String open(BiFunction<String, String, byte[]> decrypt, String sealed) {
        return new String(bytes(decrypt, sealed), UTF_8);
    }

    /** Like {@link #open}, for a value that is not text. */
    public static byte[] bytes(BiFunction<String, String, byte[]> decrypt, String value) {
        var sealed = value.split("_", 2)[0];
        var prefix = sealed.substring(0, sealed.indexOf('-') + 1);
        var cipher = prefix.isEmpty() ? sealed : Sealer.PREFIX + sealed.substring(prefix.length());
        return decrypt.apply(cipher, WorkerKey.PURPOSE + prefix);
    }

    private static String prefix(String cluster) {
        return Sealer.PREFIX + Base64.getEncoder().encodeToString(cluster.getBytes(UTF_8)) + "-";
    }
}
