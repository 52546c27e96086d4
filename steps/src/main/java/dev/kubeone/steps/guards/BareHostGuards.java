package dev.kubeone.steps.guards;

import dev.kubeone.model.facts.Foreign;
import dev.kubeone.model.facts.Foreign.Kind;
import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.model.network.Cidr;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.guards.HostGuard.Finding;
import dev.kubeone.steps.planning.ClusterView;
import dev.kubeone.steps.planning.HostView;
import java.util.List;
import java.util.Optional;

/** What keeps a host that is no node yet from becoming a good one, by what was seen there. */
final class BareHostGuards {
    private BareHostGuards() {}

    static List<Guard> all() {
        return List.of(
                new BareHostGuard("RoutesApart", Kind.ROUTE, BareHostGuards::route),
                new BareHostGuard("NeighboursApart", Kind.NEIGHBOUR, BareHostGuards::neighbour),
                new BareHostGuard("ServicesRouted", Kind.UNROUTED, BareHostGuards::unrouted),
                new BareHostGuard("NameServersReachable", Kind.NAME_SERVER, BareHostGuards::nameServer),
                new BareHostGuard("LocalhostNamed", Kind.NO_LOCALHOST, BareHostGuards::localhost),
                new BareHostGuard("KernelModules", Kind.NO_MODULE, BareHostGuards::module),
                new BareHostGuard("IPv6On", Kind.NO_IPV6, BareHostGuards::ipv6),
                new BareHostGuard("DiskPressure", Kind.FULL_DISK, BareHostGuards::fullDisk),
                new BareHostGuard("ProgramsRun", Kind.NO_EXEC, BareHostGuards::noExec),
                new BareHostGuard("DisksWritable", Kind.READ_ONLY, BareHostGuards::readOnly),
                new BareHostGuard("PackagesPinned", Kind.PINNED, BareHostGuards::pinned),
                new BareHostGuard("DependenciesMet", Kind.UNMET, BareHostGuards::unmet));
    }

    /** What a host reaches over a route of its own, such as a VPN, it no longer reaches when the cluster takes the addresses. */
    private static Optional<Finding> route(ClusterView view, HostView host, Foreign route) {
        var subnet = ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                .filter(each -> isIn(route.what(), each.range()))
                .findFirst();
        return Finding.of(
                "the host reaches " + route.what() + " over " + route.detail() + ", and the "
                        + subnet.map(ClusterSubnet::name).orElse("pod network") + " takes these addresses over",
                "choose another clusterNetwork."
                        + subnet.map(ClusterSubnet::field).orElse("podSubnet")
                        + ", or remove the route where nobody needs it");
    }

    private static Optional<Finding> neighbour(ClusterView view, HostView host, Foreign address) {
        return ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                .filter(subnet -> isIn(address.what(), subnet.range()))
                .findFirst()
                .map(subnet -> new Finding(
                        "the host's " + address.detail() + " is " + address.what() + ", and the " + subnet.name()
                                + " takes this address over",
                        "choose another clusterNetwork." + subnet.field()));
    }

    private static boolean isIn(String destination, Cidr range) {
        return Cidr.parse(destination)
                .map(range::overlaps)
                .or(() -> IpAddress.parse(destination).map(range::contains))
                .orElse(false);
    }

    /** The kernel looks for a route before kube-proxy's rules give the packet its real destination. */
    private static Optional<Finding> unrouted(ClusterView view, HostView host, Foreign network) {
        return view.manifest().clusterNetwork().kubeProxy().skipInstallation()
                ? Optional.empty()
                : Finding.of(
                        "the host has no default route, and pods on it would not reach Services, the API among them",
                        "give the host a default route over the interface of its address; one that leads to nobody will do");
    }

    /**
     * CoreDNS passes on what it does not know to the name servers of its host, from a pod, where a loopback address is the
     * pod's own: it finds that it asks itself, and ends (https://coredns.io/plugins/loop). Without any it does not start.
     */
    private static Optional<Finding> nameServer(ClusterView view, HostView host, Foreign server) {
        if (server.what().isEmpty()) {
            return Finding.of(
                    server.detail() + " names no name server, and CoreDNS does not start without one",
                    "add the line \"nameserver ADDRESS\" there, with one that pods reach");
        }
        return Finding.of(
                server.detail() + " names the host itself as name server (" + server.what()
                        + "), and CoreDNS would ask itself in a loop",
                "name a server there that pods reach, for example the one that the local resolver asks");
    }

    /** The API server connects to itself by that name, and ends where it has no address. */
    private static Optional<Finding> localhost(ClusterView view, HostView host, Foreign file) {
        return host.controlPlane()
                ? Finding.of(
                        file.what() + " does not name localhost, and the API server does not start without it",
                        "add the line \"127.0.0.1 localhost\" to it")
                : Optional.empty();
    }

    private static Optional<Finding> module(ClusterView view, HostView host, Foreign module) {
        return Finding.of(
                "the kernel " + host.facts().machine().kernel() + " has no module " + module.what()
                        + ", which a node needs",
                module.detail().isEmpty()
                        ? "reboot the host: the modules of the kernel that runs are gone, as after an update of it"
                        : module.detail());
    }

    private static Optional<Finding> ipv6(ClusterView view, HostView host, Foreign off) {
        return Finding.of(
                "the cluster has IPv6 networks, and IPv6 is off on the host",
                "set " + off.what() + " to 0 there, or take the IPv6 networks out of clusterNetwork");
    }

    private static Optional<Finding> pinned(ClusterView view, HostView host, Foreign packages) {
        return Finding.of(
                packages.detail() + " tells the package manager never to install " + packages.what(),
                "take that pin out, or raise its priority");
    }

    private static Optional<Finding> unmet(ClusterView view, HostView host, Foreign dependency) {
        return Finding.of(
                "the package manager installs nothing while dependencies are unmet: " + dependency.what(),
                "run apt-get --fix-broken install on the host, or remove that package");
    }

    /** Such a host is a node that takes no pods from its first minute on, and there may be room for gigabytes yet. */
    private static Optional<Finding> fullDisk(ClusterView view, HostView host, Foreign disk) {
        return view.manifest().kubeletConfig().evictionHard().isEmpty()
                ? Finding.of(
                        "the disk of images, mounted at " + disk.what() + ", has only " + disk.detail()
                                + " free, and the kubelet takes no pods there",
                        "free space or inodes there, or set kubeletConfig.evictionHard")
                : Optional.empty();
    }

    /** As hardening guides have it; dpkg runs the scripts of packages in its folder, and containerd the plugins of networks. */
    private static Optional<Finding> noExec(ClusterView view, HostView host, Foreign folder) {
        return Finding.of(
                folder.detail() + " is mounted noexec, and programs must run in " + folder.what(),
                "run mount -o remount,exec " + folder.detail() + " and take noexec out of /etc/fstab");
    }

    private static Optional<Finding> readOnly(ClusterView view, HostView host, Foreign folder) {
        return Finding.of(
                folder.what() + " takes no writes",
                "mount its disk writable; after an error of the disk (dmesg) see to that first");
    }
}
