package dev.kubeone.steps.network;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Map;
import java.util.Optional;

/**
 * Pods get the network that the manifest wants: no other one is at work on a node, and nothing is left of another tool that
 * containerd would take first.
 */
public final class SamePodNetwork extends HostGuard {
    /** What the networks' own programs write into /etc/cni/net.d. */
    private static final Map<String, String> FILES = Map.of(
            "canal", "10-canal.conflist",
            "cilium", "05-cilium.conflist",
            "flannel", "10-flannel.conflist");

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var file = host.facts().cluster().networkFile();
        return view.manifest().clusterNetwork().cni().named().stream()
                .filter(FILES::containsKey)
                .filter(network -> !file.isEmpty() && !file.equals(FILES.get(network)))
                .findFirst()
                .flatMap(network -> view.facts().api().components().contains(network) && host.member()
                        ? stray(file, network)
                        : other(host, file, network));
    }

    private static Optional<Problem> stray(String file, String network) {
        return file.compareTo(FILES.get(network)) > 0
                ? Optional.empty()
                : Problem.of(
                        "/etc/cni/net.d/" + file + " is not " + network
                                + "'s, and containerd takes it first: other nodes do not reach pods made since",
                        "remove the file; kubeone-client drift then names the pods to make again");
    }

    private static Optional<Problem> other(HostView host, String file, String wanted) {
        if (host.node() != null && host.node().ready()) {
            return Problem.of(
                    "its pods have the network of /etc/cni/net.d/" + file + ", and the manifest wants " + wanted,
                    "name the network that runs under clusterNetwork.cni, or write external: {}; to change it, install a"
                            + " new cluster and move the workloads");
        }
        return file.compareTo(FILES.get(wanted)) > 0
                ? Optional.empty()
                : Problem.of(
                        "/etc/cni/net.d/" + file + " of another tool is there, and containerd would take it instead of "
                                + wanted + "'s",
                        "remove the file, or reset the host, then start again");
    }
}
