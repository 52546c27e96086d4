package dev.kubeone.steps.kubelet;

import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** An upgrade replaces the control plane's static pods and each kubelet's configuration: what people added there is lost. */
public final class FilesEditedByHand implements Guard {
    static final String KUBELET_CURE =
            "kubeletConfig or, where that has no such field, into a file /etc/kubernetes/kubelet.conf.d/50-own.conf on each node";

    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .flatMap(host -> host.facts().record().drifts().stream()
                        .filter(drift -> drift.kind() == FileDrift.Kind.changed
                                && (drift.path().startsWith(MANIFESTS)
                                        || drift.path().equals(KUBELET)))
                        .map(drift -> host.name() + ": the upgrade takes back what was changed by hand: "
                                + drift.difference().sentence() + "; to keep it write it under "
                                + (drift.path().equals(KUBELET) ? KUBELET_CURE : "controlPlaneComponents")))
                .toList();
    }
}
