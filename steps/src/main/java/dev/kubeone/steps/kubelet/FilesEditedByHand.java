package dev.kubeone.steps.kubelet;

import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Warns that an upgrade overwrites manual changes to static pod manifests and to the kubelet configuration. */
public final class FilesEditedByHand implements Guard {
    static final String KUBELET_FIX = "kubeletConfig";

    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";

    @Override
    public List<String> warnings(ClusterView view) {
        return view.servingHosts().stream()
                .flatMap(host -> host.facts().record().drifts().stream()
                        .filter(drift -> drift.kind() == FileDrift.Kind.changed
                                && (drift.path().startsWith(MANIFESTS)
                                        || drift.path().equals(KUBELET)))
                        .map(drift -> host.name() + ": the upgrade reverts a manual change: "
                                + drift.difference().sentence() + "; to keep it, set it under "
                                + (drift.path().equals(KUBELET) ? KUBELET_FIX : "controlPlaneComponents")))
                .toList();
    }
}
