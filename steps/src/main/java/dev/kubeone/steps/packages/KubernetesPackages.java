package dev.kubeone.steps.packages;

import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The Kubernetes binaries on a host. */
public final class KubernetesPackages extends Feature {
    public KubernetesPackages() {
        super(
                "kubernetes-programs",
                DriftKind.packages,
                "kubelet, kubeadm and kubectl at the desired version, and the images that a node needs to start");
        add(HostPhase.PREPARE, new InstallKubernetes(), new PullImages());
        add(HostPhase.RESTORE, new RestorePackages());
    }

    @Override
    public Stream<String> sources(KubeOneCluster manifest) {
        if (manifest.packageSources().bundled()) {
            return Stream.of();
        }
        var overwrite = manifest.registryConfiguration();
        var registries = manifest.containerRuntime().containerd().registries();
        if (!overwrite.overwriteRegistry().isEmpty()) {
            return Stream.of(image(
                    overwrite.insecureRegistry() ? "http://" : "https://", overwrite.overwriteRegistry(), manifest));
        }
        return registries.containsKey("registry.k8s.io") || registries.containsKey("*")
                ? Stream.of()
                : Stream.of(image("https://", KubernetesReleases.REGISTRY, manifest));
    }

    /** Returns the URL of the API server image. If the image exists, the version has been published. */
    private static String image(String scheme, String registry, KubeOneCluster manifest) {
        var parts = registry.split("/", 2);
        return scheme + parts[0] + "/v2/" + (parts.length == 1 ? "" : parts[1] + "/") + "kube-apiserver/manifests/v"
                + manifest.versions().kubernetes();
    }
}
