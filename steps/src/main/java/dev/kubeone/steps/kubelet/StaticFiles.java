package dev.kubeone.steps.kubelet;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.HostPhase;
import dev.kubeone.steps.feature.OnHost;
import java.util.List;

/** The node files that must not be edited manually. */
public final class StaticFiles extends Feature {
    public StaticFiles() {
        super(
                "static-files",
                DriftKind.files,
                "static pods, kubelet configuration, units and file modes as created by kubeadm and the packages");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(HostPhase.RESTORE, new RestoreFiles()));
    }
}
