package dev.kubeone.steps.network;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.scripts.Uses;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The state of the pod network on a node, and conflicts with it on other hosts. */
@Uses({"check/curl.sh", "pki/certificates.sh", "network/pod-range.sh", "join/earlier-node.sh"})
public final class NetworkCheck extends HostCheck<NetworkCheck.Facts> {
    public static final NetworkCheck NETWORK = new NetworkCheck();

    /**
     * @param configs pre-existing CNI configuration files
     * @param interfaces the interfaces of a previous pod network
     * @param missingAddress the manifest's address, if no interface has it
     * @param missingRoutes the pod network, if it has no routes to other nodes; there may be no other node
     * @param apiUnreachable the kubelet's API endpoint, if it does not respond
     * @param lostAddress the address that the node joined with, if the host now has the manifest's address instead
     * @param advertisesAddress whether the host's API server advertises the manifest's address; see {@link HostView#hasSecondAddress}
     */
    public record Facts(
            List<String> configs,
            Optional<String> interfaces,
            boolean ipv6Disabled,
            Optional<Address> missingAddress,
            List<Neighbour> neighbours,
            List<Route> routes,
            Optional<Plugin> missingPlugin,
            Optional<String> missingRoutes,
            List<Pod> isolatedPods,
            Optional<Range> wrongRange,
            Optional<Unreachable> apiUnreachable,
            Optional<String> lostAddress,
            boolean advertisesAddress) {}

    public record Address(String wanted, String actual) {}

    /** @param role gateway or name server */
    public record Neighbour(String address, String role) {}

    /** A route into one of the cluster's subnets. */
    public record Route(String destination, String device) {}

    public record Plugin(String path, String config) {
        /** flannel's pod installs it when it starts, so {@link RenewPodRange} repairs it. */
        boolean ofFlannel() {
            return path.matches(".*/(flannel|10-flannel\\.conflist)");
        }
    }

    /** A pod that is attached to another CNI network than the cluster's. */
    public record Pod(String namespacedName, String network) {}

    /** The address of the pod bridge, which is outside the node's pod CIDR. */
    public record Range(String bridge, String podCidr) {}

    public record Unreachable(String url, String reason) {
        public Problem problem() {
            return new Problem(
                    "its kubelet cannot reach the API at " + url + ": " + reason,
                    "check the host's name servers and /etc/hosts, firewalls, and the API load balancer");
        }
    }

    private NetworkCheck() {
        super("network", "the pod network", Facts.class, 30);
        guard(Scope.CONFIGURE, new NetworkGuards.SamePodNetwork(), new NetworkGuards.SameSubnets());
        guard(
                Scope.CONFIGURE,
                HostGuard.of(
                        "GrownSubnetFree",
                        (view, host) -> host.member() && grows(view)
                                ? Stream.concat(routes(view, host), neighbours(view, host))
                                        .findFirst()
                                : Optional.empty()));
        guard(
                Scope.JOIN,
                new BareHostGuard("RoutesApart", this::routes),
                new BareHostGuard("NeighboursApart", this::neighbours),
                new BareHostGuard("IPv6On", this::ipv6));
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of(
                "ADDRESS",
                host.privateAddress(),
                "NETWORKS",
                ClusterSubnet.of(manifest.clusterNetwork()).stream()
                        .map(ClusterSubnet::text)
                        .collect(Collectors.joining(" ")));
    }

    /** The CNI configurations that are moved aside until a reset, because containerd could prefer them. */
    public List<String> movedAside(HostView host) {
        return host.facts().cluster().owner().isEmpty() ? of(host).configs() : List.of();
    }

    private static boolean grows(ClusterView view) {
        return view.controlPlanes().stream()
                .anyMatch(host -> view.manifest()
                        .clusterNetwork()
                        .growsFrom(host.facts().cluster().podSubnet()));
    }

    private Stream<Problem> routes(ClusterView view, HostView host) {
        return of(host).routes().stream().map(route -> {
            var subnet = overlapping(view, route.destination());
            return new Problem(
                    "the host's route to " + route.destination() + " via " + route.device() + " overlaps the "
                            + subnet.map(ClusterSubnet::name).orElse("pod network"),
                    "choose another clusterNetwork."
                            + subnet.map(ClusterSubnet::field).orElse("podSubnet")
                            + ", or remove the route if it is not needed");
        });
    }

    private Stream<Problem> neighbours(ClusterView view, HostView host) {
        return of(host).neighbours().stream()
                .flatMap(neighbour -> overlapping(view, neighbour.address()).stream()
                        .map(subnet -> new Problem(
                                "the host's " + neighbour.role() + " " + neighbour.address() + " is inside the "
                                        + subnet.name(),
                                "choose another clusterNetwork." + subnet.field())));
    }

    private static Optional<ClusterSubnet> overlapping(ClusterView view, String destination) {
        return ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                .filter(subnet -> Cidr.parse(destination)
                        .map(subnet.range()::overlaps)
                        .or(() -> IpAddress.parse(destination).map(subnet.range()::contains))
                        .orElse(false))
                .findFirst();
    }

    private Stream<Problem> ipv6(ClusterView view, HostView host) {
        return of(host).ipv6Disabled()
                ? Stream.of(
                        new Problem(
                                "the cluster has IPv6 networks, but IPv6 is disabled on the host",
                                "set net.ipv6.conf.all.disable_ipv6 to 0 on the host, or remove the IPv6 networks from clusterNetwork"))
                : Stream.of();
    }

    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        var facts = of(host);
        for (var pod : facts.isolatedPods()) {
            report.accept(
                    "apart/" + pod.namespacedName(),
                    new Problem(
                            "pod " + pod.namespacedName() + " is attached to the network " + pod.network()
                                    + " instead of the cluster's, so other nodes cannot reach it",
                            "kubectl -n " + pod.namespacedName().replace("/", " delete pod ")
                                    + ", then recreate it unless a Deployment or other controller does"));
        }
        missingPlugin(facts).ifPresent(fault -> report.accept(fault.id(), fault.problem()));
        // If the node is not Ready, the finding for that already reports this cause.
        facts.apiUnreachable()
                .filter(api -> host.ready() || host.node() == null)
                .ifPresent(api -> report.accept(
                        Finding.UNCHECKED + "the-node-s-pod-range",
                        Problem.unknown("the node's pod range", api.url() + ": " + api.reason())));
    }

    @Override
    public Stream<Fault> faults(HostFacts host) {
        var facts = of(host);
        return Stream.concat(
                missingPlugin(facts).stream(),
                facts.apiUnreachable().map(api -> Fault.of("api", api.problem())).stream());
    }

    private static Optional<Fault> missingPlugin(Facts facts) {
        var next =
                "reinstall the package kubernetes-cni or recreate the CNI pod on this node, whichever installed the plugin";
        return facts.missingPlugin()
                .filter(plugin -> !plugin.ofFlannel())
                .map(plugin ->
                        plugin.path() + " is missing but required by " + plugin.config() + ", so pods get no network")
                .map(why -> Fault.of("plugin", new Problem(why, next)));
    }

    @Override
    public Stream<String> takeover(KubeOneCluster manifest, HostView host) {
        return Stream.concat(
                of(host).configs().stream()
                        .map(path -> path + " already configures a pod network; it is moved aside until a reset"),
                of(host).interfaces().stream()
                        .map(names ->
                                "interfaces of a previous pod network are removed before the host joins: " + names));
    }
}
