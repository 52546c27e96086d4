package dev.kubeone.steps.runtime;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The container runtime. */
public final class ContainerdFeature extends Feature {
    public ContainerdFeature() {
        super("containerd", DriftKind.containerd, "containerd, its configuration and its registries");
        add(HostPhase.PREPARE, new InstallContainerd());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.concat(
                Stream.of(ContainerdConfig.PATH),
                new ContainerdConfig(manifest, "")
                        .registries().keySet().stream().map(InstallContainerd::registryFile));
    }
}
