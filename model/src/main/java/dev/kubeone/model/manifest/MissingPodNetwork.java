package dev.kubeone.model.manifest;

import java.util.Optional;

/** Detects a manifest that uses an external CNI plugin but has nothing that could deploy one. */
public final class MissingPodNetwork {
    private MissingPodNetwork() {}

    /** Returns a warning for such a manifest, or empty otherwise. */
    public static Optional<String> warning(KubeOneCluster manifest) {
        var addons = manifest.addons();
        return manifest.clusterNetwork().cni().external() != null
                        && addons.path().isEmpty()
                        && addons.addons().isEmpty()
                        && manifest.helmReleases().isEmpty()
                ? Optional.of(
                        "clusterNetwork.cni is external, but no addon provides a CNI plugin. Nodes remain NotReady "
                                + "until you deploy one, and the last step of an install waits for it")
                : Optional.empty();
    }
}
