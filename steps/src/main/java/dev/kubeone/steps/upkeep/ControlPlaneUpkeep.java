package dev.kubeone.steps.upkeep;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The timer that keeps a cluster alive and recoverable while no worker runs. */
public final class ControlPlaneUpkeep extends Feature {
    public ControlPlaneUpkeep() {
        super(
                "control-plane-upkeep",
                DriftKind.files,
                "a timer on each control plane that renews its certificates and takes daily etcd snapshots");
        add(HostPhase.PREPARE, new ConfigureUpkeep());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return UpkeepFiles.ALL.byPath().keySet().stream();
    }
}
