package dev.kubeone.steps.network;

import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Map;
import java.util.Optional;

/**
 * Checks that pods get the network in the manifest: no other CNI plugin is active on a node, and no leftover CNI
 * configuration takes precedence in containerd.
 */
public final class SamePodNetwork extends HostGuard {
    /** The file that each CNI plugin writes to /etc/cni/net.d. */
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
                        "/etc/cni/net.d/" + file + " takes precedence over the " + network
                                + " configuration, so other nodes cannot reach pods created since it was added",
                        "remove the file, then run kubeone-client drift to list the pods to recreate");
    }

    private static Optional<Problem> other(HostView host, String file, String wanted) {
        if (host.node() != null && host.node().ready()) {
            return Problem.of(
                    "its pods use the network in /etc/cni/net.d/" + file + ", but the manifest specifies " + wanted,
                    "set clusterNetwork.cni to the running network or to external: {}; to change the network, install a"
                            + " new cluster and move the workloads");
        }
        return file.compareTo(FILES.get(wanted)) > 0
                ? Optional.empty()
                : Problem.of(
                        "/etc/cni/net.d/" + file + " was left by another tool and would take precedence over the "
                                + wanted + " configuration",
                        "remove the file or reset the host, then start a new run");
    }
}
