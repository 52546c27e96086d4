package dev.kubeone.steps.nodes;

import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.adoption.Ownership;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that each host is the node that the manifest takes it for. */
public final class IdentityGuards {
    private IdentityGuards() {}

    /** Checks that node names and machine IDs are unique, as kubeadm and the kubelet require. */
    public static final class UniqueIdentities implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            var hosts = view.servingHosts().stream()
                    .filter(host -> host.facts().reachable())
                    .toList();
            return Stream.concat(
                            twice(
                                    hosts,
                                    "hostname",
                                    HostView::nodeName,
                                    "set the hostname in the manifest or on the host"),
                            twice(
                                    hosts,
                                    "machine ID",
                                    host -> host.facts().machine().machineId(),
                                    "the hosts are clones; on one of them, empty /etc/machine-id and reboot"))
                    .toList();
        }

        private Stream<Blocker> twice(
                List<HostView> hosts, String what, Function<HostView, String> identity, String next) {
            return hosts.stream()
                    .collect(Collectors.groupingBy(identity, TreeMap::new, Collectors.toList()))
                    .entrySet()
                    .stream()
                    .filter(entry ->
                            !entry.getKey().isEmpty() && entry.getValue().size() > 1)
                    .map(entry -> blocker(
                            names(entry.getValue()), "the hosts have the same " + what + " " + entry.getKey(), next));
        }

        private static String names(List<HostView> hosts) {
            return hosts.stream().map(HostView::name).collect(Collectors.joining(", "));
        }
    }

    /** Blocks the run if a host belongs to another cluster. */
    public static final class NotInAnotherCluster extends HostGuard {
        private static final ClusterState ONLY_DATA =
                ClusterState.NONE.toBuilder().etcdData(true).build();

        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var cluster = host.facts().cluster();
            var name = view.manifest().name();
            if (!cluster.owner().isEmpty() && !cluster.owner().equals(name)) {
                return Problem.of(
                        "the host belongs to cluster " + cluster.owner(),
                        "remove it from this manifest, or reset it with the other manifest first");
            }
            if (cluster.owner().isEmpty() && cluster.equals(ONLY_DATA)) {
                return Problem.of(
                        "/var/lib/etcd contains data from a previous cluster",
                        "move /var/lib/etcd/member elsewhere if you might need it; otherwise delete it");
            }
            if (cluster.owner().isEmpty() && cluster.any() && host.node() == null && !Ownership.isForeign(view)) {
                var where = cluster.server().isEmpty() ? "" : " (" + cluster.server() + ")";
                return Problem.of(
                        "the host belongs to another Kubernetes cluster" + where,
                        "remove it from this manifest; to manage that cluster, list its hosts in a manifest and run"
                                + " kubeone-client apply --adopt");
            }
            return Optional.empty();
        }
    }

    /** Checks that no node changes its role in place, which kubeadm cannot do. */
    public static final class SameRole extends HostGuard {
        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var cluster = host.facts().cluster();
            if (!host.member() || !cluster.complete() || controlPlane(host) == host.controlPlane()) {
                return Optional.empty();
            }
            var is = host.controlPlane() ? "worker" : "control plane";
            var wanted = host.controlPlane() ? "control plane" : "worker";
            return Problem.of(
                    "the host is a " + is + " of this cluster, but the manifest lists it as a " + wanted,
                    host.controlPlane()
                            ? "run kubeone-client apply to join it again as a control plane"
                            : "remove it from the manifest and run kubeone-client apply --remove-hosts -m FILE, then add it in its new"
                                    + " role");
        }

        /** A control plane node whose static pods were deleted still has etcd data or credentials. */
        public static boolean controlPlane(HostView host) {
            var cluster = host.facts().cluster();
            return cluster.staticPods().contains("kube-apiserver") || cluster.etcdData() || cluster.adminConf();
        }
    }

    /**
     * Checks that each host's node name matches its hostname in the manifest. Otherwise messages would refer to the wrong
     * node.
     */
    public static final class SameNames extends HostGuard {
        @Override
        protected Optional<Problem> check(ClusterView view, HostView host) {
            var wanted = host.config().hostname();
            var cluster = host.facts().cluster();
            var node = cluster.nodeName();
            // Another guard reports nodes of other clusters.
            var ours = cluster.owner().isEmpty()
                    || cluster.owner().equals(view.manifest().name());
            if (!host.member() || !ours || wanted.isEmpty() || node.isEmpty() || wanted.equalsIgnoreCase(node)) {
                return Optional.empty();
            }
            return Problem.of(
                    "the host at " + host.config().publicAddress() + " is the node " + node
                            + ", but its hostname in the manifest is " + wanted,
                    "set hostname: " + node + " in the manifest; a node cannot be renamed without a reset");
        }
    }

    /**
     * Warns about hosts whose address has changed. The kubelet keeps the address that it joined with (--node-ip), so the
     * node still reports Ready although its pods and logs are unreachable.
     */
    public static final class MovedNodes implements Guard {
        public static final String FIX =
                "restore the address in the manifest, or remove the old address from the host and run kubeone-client apply to rejoin it";

        @Override
        public List<String> warnings(ClusterView view) {
            return view.servingHosts().stream()
                    .flatMap(host -> moved(host).stream())
                    .toList();
        }

        private static Optional<String> moved(HostView host) {
            return host.previousAddresses()
                    .map(known -> host.name() + ": its node has the address " + known + ", but the manifest specifies "
                            + host.config().privateAddress() + ", so its pods and logs are unreachable; " + FIX);
        }
    }

    /**
     * Reports hosts that were renamed after joining. The API server rejects a kubelet that starts under a different name.
     *
     * @param restarts whether the run restarts kubelets, which would permanently break renamed nodes
     */
    public record RenamedHosts(boolean restarts) implements Guard {
        @Override
        public List<Blocker> blockers(ClusterView view) {
            return restarts
                    ? renamed(view)
                            .map(host -> blocker(host.name(), why(host), next(host)))
                            .toList()
                    : List.of();
        }

        @Override
        public List<String> warnings(ClusterView view) {
            return restarts
                    ? List.of()
                    : renamed(view)
                            .map(host -> host.name() + ": " + why(host) + "; " + next(host))
                            .toList();
        }

        private static Stream<HostView> renamed(ClusterView view) {
            return view.servingHosts().stream().filter(HostView::renamed);
        }

        private static String why(HostView host) {
            return "the host was renamed to " + host.facts().cluster().registersAs() + " but its node is "
                    + host.nodeName() + ", so the kubelet will fail on its next start";
        }

        private static String next(HostView host) {
            return "restore the hostname: hostnamectl set-hostname " + host.nodeName()
                    + "; or reset the host and rejoin it";
        }
    }
}
