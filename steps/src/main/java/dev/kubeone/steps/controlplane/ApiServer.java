package dev.kubeone.steps.controlplane;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.apiserver.ControlPlaneFiles;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import java.util.stream.Stream;

/** The control plane configuration from the manifest. */
public final class ApiServer extends Feature {
    public ApiServer() {
        super(
                "api-server",
                DriftKind.files,
                "control plane component flags and the files that the API server flags reference");
        add(HostPhase.CONTROL_PLANE, new ConfigureApiServer(), new ConfigureComponents());
        add(HostPhase.AFTER_JOINS, new ProtectEtcd());
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return ControlPlaneFiles.paths().stream();
    }
}
