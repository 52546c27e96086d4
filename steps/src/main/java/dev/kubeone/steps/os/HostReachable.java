package dev.kubeone.steps.os;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/** Checks that every host is reachable and accepts the SSH credentials. */
public final class HostReachable implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> !host.facts().reachable())
                .map(host -> blocker(host.name(), host.facts()))
                .toList();
    }

    private Blocker blocker(String host, HostFacts facts) {
        return new Blocker(
                name(),
                host,
                facts.whySilent(),
                facts.silence().next(),
                facts.silence().kind());
    }
}
