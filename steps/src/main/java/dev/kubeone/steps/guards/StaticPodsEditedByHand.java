package dev.kubeone.steps.guards;

import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.planning.ClusterView;
import java.util.List;

/** An upgrade replaces the control plane's static pods and each kubelet's configuration: what people added there is lost. */
public final class StaticPodsEditedByHand implements Guard {
    private static final String MANIFESTS = "/etc/kubernetes/manifests/";
    private static final String KUBELET = "/var/lib/kubelet/config.yaml";

    @Override
    public String name() {
        return "StaticPodsEditedByHand";
    }

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return view.hosts().stream()
                .flatMap(host -> host.facts().record().drifts().stream()
                        .filter(drift -> drift.kind() == FileDrift.Kind.changed
                                && (drift.path().startsWith(MANIFESTS)
                                        || drift.path().equals(KUBELET)))
                        .map(drift -> host.name() + ": the upgrade takes back what was changed by hand: "
                                + drift.difference().sentence() + "; to keep it write it under "
                                + (drift.path().equals(KUBELET)
                                        ? "kubeletConfig, or kubelet of the host"
                                        : "controlPlaneComponents")))
                .toList();
    }
}
