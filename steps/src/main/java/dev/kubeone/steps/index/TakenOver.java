package dev.kubeone.steps.index;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * Warns about pre-existing software and settings on a new node, and how they are handled. See docs/guides/existing-hosts.md.
 */
final class TakenOver implements Guard {
    @Override
    public List<String> warnings(ClusterView view) {
        return view.servingHosts().stream()
                .filter(host -> host.facts().reachable() && !host.member())
                .flatMap(host -> HostChecks.ALL.stream()
                        .flatMap(check -> check.takeover(view.manifest(), host))
                        .distinct()
                        .map(line -> host.name() + ": " + line))
                .toList();
    }
}
