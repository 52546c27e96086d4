package dev.kubeone.model.manifest;

import java.util.Optional;

/** A manifest that leaves the pod network to others and names nothing that could bring one. */
public final class MissingPodNetwork {
    private MissingPodNetwork() {}

    /** What to tell of such a manifest; empty for any other. */
    public static Optional<String> warning(KubeOneCluster manifest) {
        var addons = manifest.addons();
        return manifest.clusterNetwork().cni().external() != null
                        && addons.path().isEmpty()
                        && addons.addons().isEmpty()
                        && manifest.helmReleases().isEmpty()
                ? Optional.of(
                        "clusterNetwork.cni is external and no addon brings a pod network: nodes stay not Ready until you apply one, and an install waits for that at its end")
                : Optional.empty();
    }
}
