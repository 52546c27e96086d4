package dev.kubeone.steps.kubelet;

import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.feature.Feature;
import dev.kubeone.steps.feature.OnHost;
import dev.kubeone.steps.feature.Phase;
import java.util.List;

/** The files of a node that nobody is to edit. */
public final class StaticFiles extends Feature {
    public StaticFiles() {
        super(
                "static-files",
                DriftKind.files,
                "static pods, kubelet configuration, units and modes as kubeadm and the packages made them");
    }

    @Override
    public List<OnHost> onHosts() {
        return List.of(new OnHost(Phase.RESTORE, new RestoreFiles()));
    }
}
