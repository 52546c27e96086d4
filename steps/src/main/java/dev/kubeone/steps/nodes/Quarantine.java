package dev.kubeone.steps.nodes;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The workers that a run skips from the start.
 *
 * @param view the cluster without these workers
 * @param hosts the reason for each, by display name
 */
public record Quarantine(ClusterView view, Map<String, Failure> hosts) {
    public Quarantine {
        hosts = Map.copyOf(hosts);
    }

    public static Quarantine none(ClusterView view) {
        return new Quarantine(view, Map.of());
    }

    /** Returns one warning for each quarantined host. */
    public Stream<String> warnings() {
        return hosts.entrySet().stream()
                .sorted(Map.Entry.comparingByKey())
                .map(host -> host.getKey() + " is quarantined: "
                        + host.getValue().why().replaceFirst("\\.$", "")
                        + "; the run continues without it, and a later apply completes it");
    }

    /** For a run that does not need its workers: skips those that are unreachable. */
    public static Quarantine ofUnreachable(ClusterView view) {
        var dead = new TreeMap<String, Failure>();
        view.workers().stream()
                .filter(host -> !host.facts().reachable())
                .forEach(host -> dead.put(host.name(), host.facts().silence()));
        return without(view, dead);
    }

    /**
     * For an upgrade: skips workers for the same reasons as during the run. If they exceed the failure budget, none is
     * skipped and guards block the run.
     */
    public static Quarantine of(ClusterView view) {
        var dead = new TreeMap<String, Failure>();
        view.workers().forEach(host -> why(view, host).ifPresent(failure -> dead.put(host.name(), failure)));
        return dead.size() > WorkerGroups.batchPolicy(view.manifest()).failureBudget()
                ? none(view)
                : without(view, dead);
    }

    private static Quarantine without(ClusterView view, Map<String, Failure> dead) {
        if (dead.isEmpty()) {
            return none(view);
        }
        var others = view.servingHosts().stream()
                .filter(host -> !dead.containsKey(host.name()))
                .toList();
        return new Quarantine(view.only(others), dead);
    }

    /** Whether a node is not Ready for a reason other than an unfinished upgrade, which the run would complete. */
    public static boolean notReady(ClusterView view, HostView host) {
        return host.node() != null && !host.node().ready() && !begun(view, host, host.node());
    }

    private static Optional<Failure> why(ClusterView view, HostView host) {
        if (!host.facts().reachable()) {
            return Optional.of(host.facts().silence());
        }
        return host.incomplete()
                .findFirst()
                .or(() -> notReady(view, host) ? Optional.of(NodesReady.why(host)) : Optional.empty())
                .map(problem -> new Failure(
                        FailureKind.KUBERNETES_API, "check the nodes", host.name(), problem.why(), problem.next()));
    }

    private static boolean begun(ClusterView view, HostView host, NodeFacts node) {
        var installed = host.facts().software().kubelet();
        return !host.facts().components().unfinished().isEmpty()
                || (installed.equals(view.version()) && !installed.equals(node.kubeletVersion()));
    }
}
