package dev.kubeone.steps.network;

import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.MissingPodNetwork;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares the manifest's network with the cluster's. */
public final class NetworkGuards {
    private NetworkGuards() {}

    /** Warns if nothing deploys a pod network. Without one, no node becomes Ready and the run waits in its final checks. */
    public static final class PodNetworkPlanned implements Guard {
        @Override
        public List<String> warnings(ClusterView view) {
            return view.toInitialise().flatMap(first -> MissingPodNetwork.warning(view.manifest())).stream()
                    .toList();
        }
    }

    /**
     * Blocks a change of a subnet, because nodes and Services have addresses in it. The pod subnet may grow.
     */
    public static final class SameSubnets extends HostGuard {
        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var cluster = host.facts().cluster();
            var pods = view.manifest().clusterNetwork().growsFrom(cluster.podSubnet())
                    ? grownInPart(view)
                    : changed(view, "podSubnet", cluster.podSubnet());
            return !host.member()
                    ? Optional.empty()
                    : Stream.of(pods, changed(view, "serviceSubnet", cluster.serviceSubnet()))
                            .flatMap(Optional::stream)
                            .findFirst();
        }

        /** New nodes would get ranges that the pod network rejects. */
        private static Optional<Problem> grownInPart(ClusterView view) {
            return view.fixes(DriftKind.files) && !view.fixes(DriftKind.addons)
                    ? Problem.of(
                            "the pod subnet grows, which also changes the pod network, but this run does not fix addons",
                            "run kubeone-client apply")
                    : Optional.empty();
        }

        /** @param is the controller manager's value: one subnet, or a comma-separated subnet per IP family */
        private static Optional<Problem> changed(ClusterView view, String field, String is) {
            var wanted = ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                    .filter(subnet -> subnet.field().startsWith(field))
                    .map(ClusterSubnet::text)
                    .sorted()
                    .toList();
            if (!is.isEmpty() && is.split(",").length != wanted.size()) {
                return Problem.of(
                        "the cluster's " + field + " is " + is + ", but the manifest has ipFamily "
                                + view.manifest().clusterNetwork().ipFamily()
                                + "; a running cluster cannot gain or lose an IP family",
                        "revert clusterNetwork.ipFamily; to use other families, install a new cluster and move the workloads");
            }
            return is.isEmpty() || Stream.of(is.split(",")).sorted().toList().equals(wanted)
                    ? Optional.empty()
                    : Problem.of(
                            "the cluster's " + field + " is " + is + ", but the manifest specifies "
                                    + String.join(",", wanted)
                                    + (field.equals("podSubnet")
                                            ? "; in a running cluster with Canal or flannel, the IPv4 subnet can only grow to a larger one that contains it"
                                            : "; it cannot be changed in a running cluster"),
                            "revert clusterNetwork." + field
                                    + "; to use another subnet, install a new cluster and move the" + " workloads");
        }
    }

    /**
     * Checks that pods get the network in the manifest: no other CNI plugin is active on a node, and no leftover CNI
     * configuration takes precedence in containerd.
     */
    public static final class SamePodNetwork extends HostGuard {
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
}
