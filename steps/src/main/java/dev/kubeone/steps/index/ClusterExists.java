package dev.kubeone.steps.index;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.pki.PkiGuards;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Checks that a cluster is installed on the hosts. */
public final class ClusterExists implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var api = view.facts().api();
        if (api.reachable() || !api.problem().isEmpty() || PkiGuards.AdminCredentials.missing(view)) {
            return List.of();
        }
        return List.of(view.controlPlanes().stream()
                .filter(host -> !host.facts().reachable())
                .findFirst()
                .map(host -> blocker(
                        host.name(),
                        "it is unknown whether a cluster is installed; "
                                + host.facts().whyUnobserved(),
                        host.facts().silence().next()))
                .orElseGet(() -> blocker(
                        "",
                        "no cluster is installed on the hosts",
                        "install it: kubeone-client start-install -m FILE")));
    }
}
