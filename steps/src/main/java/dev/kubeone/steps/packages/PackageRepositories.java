package dev.kubeone.steps.packages;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The package repositories for Kubernetes and containerd. */
public final class PackageRepositories extends Feature {
    public PackageRepositories() {
        super("package-repositories", DriftKind.repositories, "package repositories for Kubernetes and containerd");
        add(HostPhase.PREPARE, new ConfigureRepositories());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return catalog.families().stream()
                .flatMap(family -> family.packages().stream())
                .flatMap(packages -> packages.repositories().paths());
    }

    @Override
    public Stream<String> sources(KubeOneCluster manifest) {
        var sources = manifest.packageSources();
        return manifest.systemPackages().configureRepositories() && !sources.bundled()
                ? Stream.of(
                        sources.kubernetes().repositoryURL(),
                        sources.containerd().repositoryURL())
                : Stream.of();
    }
}
