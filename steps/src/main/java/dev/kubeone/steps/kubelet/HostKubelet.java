package dev.kubeone.steps.kubelet;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import java.util.List;
import java.util.stream.Stream;

/** Per-host kubelet settings. */
public final class HostKubelet extends Feature {
    public HostKubelet() {
        super("kubelets", DriftKind.files, "per-host kubelet settings");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.PREPARE, new ConfigureKubelet()));
    }

    @Override
    public Stream<String> files(KubeOneCluster manifest, OsCatalog catalog) {
        return Stream.of(KubeletSettings.DEFAULTS_PATH, KubeletSettings.PATH);
    }
}
