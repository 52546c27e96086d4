package dev.kubeone.model.manifest;

import java.util.Map;

/**
 * Settings of kubeadm itself.
 *
 * @param encryptionAlgorithm of new keys, or "" for kubeadm's default
 */
public record Kubeadm(Map<String, Boolean> featureGates, String encryptionAlgorithm) {
    public static final Kubeadm DEFAULTS = new Kubeadm(Map.of(), "");

    public Kubeadm {
        featureGates = Sorted.copyOf(featureGates);
    }
}
