package dev.kubeone.steps.bundle;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;
import java.util.stream.Stream;

/** The bundle's packages as a local repository of each host. */
public final class BundledPackages extends Feature {
    public BundledPackages() {
        super("bundled-packages", DriftKind.repositories, "the packages of the bundle, on each host");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new PushPackages()));
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(HostStock.MARKER);
    }
}
