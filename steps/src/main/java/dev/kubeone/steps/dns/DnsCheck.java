package dev.kubeone.steps.dns;

import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.steps.check.HostCheck;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.kubeadm.KubeletSettings;
import dev.kubeone.steps.plan.BareHostGuard;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** Name resolution on the host, which CoreDNS and the API server depend on. */
public final class DnsCheck extends HostCheck<DnsCheck.Facts> {
    public static final DnsCheck DNS = new DnsCheck();

    /**
     * @param withoutLocalhost the hosts file, if it lacks localhost
     * @param cacheUsers the pods whose name server is the DNS cache, if the manifest turns it off
     * @param kubeletUsesCache whether new pods get the DNS cache as their name server
     */
    public record Facts(
            List<NameServer> unusableServers,
            Optional<String> withoutLocalhost,
            List<String> cacheUsers,
            boolean kubeletUsesCache) {}

    /**
     * CoreDNS forwards to the host's name servers from inside a pod, where a loopback address refers to the pod itself. See
     * https://coredns.io/plugins/loop.
     *
     * @param address a loopback address, or "" if the file has no name server
     */
    public record NameServer(String address, String file) {
        String why() {
            return file
                    + (address.isEmpty()
                            ? " lists no name server, and CoreDNS cannot start without one"
                            : " lists the host itself as a name server (" + address
                                    + "), which causes a forwarding loop in CoreDNS");
        }
    }

    private DnsCheck() {
        super("dns", "name resolution", Facts.class, 30);
        guard(
                Scope.JOIN,
                new BareHostGuard("NameServersReachable", (view, host) -> servers(host.facts())),
                new BareHostGuard("LocalhostNamed", this::localhost));
        guard(Scope.CONFIGURE, new DnsCacheGuards.DnsCacheInUse(), new DnsCacheGuards.DnsCacheAllowed());
    }

    @Override
    public Map<String, String> environment(KubeOneCluster manifest, HostConfig host) {
        return Map.of("RETIRED_CACHE", manifest.features().nodeLocalDNS().deploy() ? "" : KubeletSettings.LOCAL_DNS);
    }

    @Override
    public Stream<Fault> faults(HostFacts host) {
        return servers(host).limit(1).map(problem -> Fault.of("resolver", problem));
    }

    private Stream<Problem> servers(HostFacts host) {
        return of(host).unusableServers().stream()
                .map(
                        server -> new Problem(
                                server.why(),
                                server.address().isEmpty()
                                        ? "add the line \"nameserver ADDRESS\" to the file, with an address that pods can reach"
                                        : "list a name server that pods can reach, such as the upstream server of the local resolver"));
    }

    private Stream<Problem> localhost(ClusterView view, HostView host) {
        return of(host).withoutLocalhost().filter(file -> host.controlPlane()).stream()
                .map(file -> new Problem(
                        file + " has no entry for localhost, and the API server cannot start without one",
                        "add the line \"127.0.0.1 localhost\" to it"));
    }

    /** If CoreDNS is healthy despite a loopback address, it has been configured with other servers. */
    @Override
    public void findings(ClusterView view, HostView host, BiConsumer<String, Problem> report) {
        var unhealthy = view.facts().api().symptoms().stream()
                .anyMatch(symptom -> symptom.id().equals("workload/coredns"));
        of(host).unusableServers().stream()
                .filter(server -> server.address().isEmpty() || unhealthy)
                .forEach(
                        server -> report.accept(
                                "resolver",
                                new Problem(
                                        server.why(),
                                        "list a name server that pods can reach, then run kubectl -n kube-system rollout restart deployment coredns")));
    }
}
