package dev.kubeone.steps.nodes;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;

/** The API answers and every node is Ready: an upgrade takes nodes away one by one and needs the others. */
public final class NodesReady implements Guard {
    private static final String NEXT = " → ";

    @Override
    public List<Blocker> blockers(ClusterView view) {
        var api = view.facts().api();
        if (!api.reachable()) {
            // Where there is no cluster at all, another guard says so.
            return api.problem().isEmpty()
                    ? List.of()
                    : List.of(blocker("", problem(api.problem()), next(api.problem())));
        }
        return view.hosts().stream()
                .filter(host -> Quarantine.notReady(view, host))
                .map(host -> blocker(host.nodeName(), why(host)))
                .toList();
    }

    /** Why a node is not Ready. What its host shows takes precedence over its conditions. */
    public static Problem why(HostView host) {
        var api = NETWORK.of(host).apiUnreachable();
        var cause = api.map(found -> "its kubelet cannot reach the API at " + found.url() + ": " + found.reason())
                .orElse(host.node() == null ? "" : host.node().problem());
        return new Problem(
                "the node is not Ready" + (cause.isEmpty() ? "" : ": " + cause),
                api.isEmpty()
                        ? "run kubectl describe node " + host.nodeName() + ", and journalctl -u kubelet on the host"
                        : "check the host's name servers and /etc/hosts, firewalls, and the API load balancer");
    }

    private static String problem(String sentence) {
        return refused(sentence) ? sentence.substring(0, sentence.indexOf(NEXT)) : sentence;
    }

    /** An API that answers and refuses has said what to do. */
    private static String next(String sentence) {
        return refused(sentence)
                ? sentence.substring(sentence.indexOf(NEXT) + NEXT.length())
                : "check the API server logs in /var/log/pods; to repair a node, run kubeone-client start-install";
    }

    private static boolean refused(String sentence) {
        return sentence.contains("forbidden: User") && sentence.contains(NEXT);
    }
}
