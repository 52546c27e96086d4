package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.FEATURE_GATE;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.fields.Field;
import java.util.Map;

/**
 * Settings of kubeadm itself.
 *
 * @param featureGates Feature gates of kubeadm.
 * @param encryptionAlgorithm Algorithm of new keys. Existing keys are kept.
 */
@Block("kubeadm")
public record Kubeadm(
        @Field(keys = FEATURE_GATE, like = "{NodeLocalCRISocket: true}")
        Map<String, Boolean> featureGates,

        @Field(
                oneOf = {"RSA-2048", "RSA-3072", "RSA-4096", "ECDSA-P256", "ECDSA-P384"},
                shown = "`RSA-2048`",
                like = "ECDSA-P256")
        String encryptionAlgorithm) {
    public static final Kubeadm DEFAULTS = Defaults.of(Kubeadm.class);

    public Kubeadm {
        featureGates = Sorted.copyOf(featureGates);
    }
}
