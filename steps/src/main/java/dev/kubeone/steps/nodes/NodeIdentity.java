package dev.kubeone.steps.nodes;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;

import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks that a host's name and address are valid for a node. kubeadm and the kubelet would fail much later. */
public final class NodeIdentity extends HostGuard {
    /** The maximum length of a label value. Every node name is used as one. */
    private static final int LONGEST = 63;

    private static final Pattern NAME =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?([.][a-z0-9]([-a-z0-9]*[a-z0-9])?)*");

    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        if (host.member()) {
            return Optional.empty();
        }
        var address = host.config().privateAddress();
        return badName(host.nodeName())
                .or(() -> IpAddress.parse(address).isPresent()
                        ? notOwn(host).or(() -> taken(host))
                        : Problem.of(
                                "a node needs an IP address, but " + address + " is a hostname",
                                "add the host's address to the manifest as privateAddress"));
    }

    /** A provider may use NAT, but etcd and the kubelet must be able to bind to the address. */
    private static Optional<Problem> notOwn(HostView host) {
        return NETWORK.of(host)
                .missingAddress()
                .map(address -> new Problem(
                        "no interface of the host has the address " + address.wanted()
                                + ", which its node would use; the interfaces have " + address.actual(),
                        "set privateAddress in the manifest to an address of the host that the other hosts can reach"));
    }

    private static Optional<Problem> taken(HostView host) {
        var node = host.node();
        return node == null
                        || !node.ready()
                        || host.nodeOfBefore().isPresent()
                        || !host.facts().cluster().owner().isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "the cluster already has a Ready node " + node.name() + " at another address: "
                                + String.join(", ", node.addresses()),
                        "set a different hostname in the manifest; if that machine no longer exists, run: kubectl delete node "
                                + node.name());
    }

    private static Optional<Problem> badName(String name) {
        var why = (name + ".").startsWith("localhost.")
                ? "refers to the loopback address"
                : name.length() > LONGEST
                        ? "is longer than " + LONGEST + " characters"
                        : NAME.matcher(name).matches() ? "" : "contains characters other than letters, digits, - and .";
        return why.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "the hostname \"" + name + "\" is not a valid node name because it " + why,
                        "set a different hostname in the manifest, or on the host with hostnamectl set-hostname");
    }
}
