package dev.kubeone.steps.nodes;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;

/**
 * Checks that the API is available and all nodes are Ready. An upgrade takes nodes out of service and relies on the
 * others.
 */
public final class NodesReady implements Guard {
    private static final String NEXT = " → ";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var api = view.facts().api();
        if (!api.reachable()) {
            // Another guard reports a missing cluster.
            return api.problem().isEmpty()
                    ? List.of()
                    : List.of(blocker("", problem(api.problem()), next(api.problem())));
        }
        return view.servingHosts().stream()
                .filter(host -> Quarantine.notReady(view, host))
                .map(host -> blocker(host.nodeName(), why(host)))
                .toList();
    }

    /** Explains why a node is not Ready. Host observations take precedence over node conditions. */
    public static Problem why(HostView host) {
        var cause = NETWORK.of(host)
                .apiUnreachable()
                .map(api -> api.problem())
                .orElseGet(() -> new Problem(
                        host.node() == null ? "" : host.node().problem(),
                        "run kubectl describe node " + host.nodeName() + ", and journalctl -u kubelet on the host"));
        return new Problem("the node is not Ready" + (cause.why().isEmpty() ? "" : ": " + cause.why()), cause.next());
    }

    private static String problem(String sentence) {
        return refused(sentence) ? sentence.substring(0, sentence.indexOf(NEXT)) : sentence;
    }

    /** An authorization error already includes the next action. */
    private static String next(String sentence) {
        return refused(sentence)
                ? sentence.substring(sentence.indexOf(NEXT) + NEXT.length())
                : "check the API server logs in /var/log/pods; to repair a node, run kubeone-client start-install";
    }

    private static boolean refused(String sentence) {
        return sentence.contains("forbidden: User") && sentence.contains(NEXT);
    }
}
