package dev.kubeone.steps.watchdog;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;
import java.util.stream.Stream;

/** The service that moves clients away from a failed API server, whichever way they reach it. */
public final class ApiWatchdog extends Feature {
    public ApiWatchdog() {
        super("api-watchdog", DriftKind.files, "a service that disconnects the clients of a failed API server");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new ConfigureWatchdog()));
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(ConfigureWatchdog.SCRIPT, ConfigureWatchdog.UNIT);
    }
}
