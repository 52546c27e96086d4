package dev.kubeone.steps.nodes;

import static dev.kubeone.steps.network.NetworkCheck.NETWORK;

import dev.kubeone.model.network.IpAddress;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.regex.Pattern;

/** What a host is called and where it is reached is good for a node; kubeadm and the kubelet find out much later. */
public final class NodeIdentity extends HostGuard {
    /** Of a label's value, which every node's name becomes. */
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
                                "a node needs an IP address, and " + address + " is a name",
                                "add the host's address to the manifest as privateAddress"));
    }

    /** A provider may translate it; etcd and the kubelet must listen on it. */
    private static Optional<Problem> notOwn(HostView host) {
        return NETWORK.of(host)
                .missingAddress()
                .map(address -> new Problem(
                        "no interface of the host has the address " + address.wanted()
                                + ", which its node would have; they have " + address.actual(),
                        "write the one that the other hosts reach as privateAddress in the manifest"));
    }

    private static Optional<Problem> taken(HostView host) {
        var node = host.node();
        return node == null
                        || !node.ready()
                        || host.nodeOfBefore().isPresent()
                        || !host.facts().cluster().owner().isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "the cluster has a Ready node " + node.name() + " at another address: "
                                + String.join(", ", node.addresses()),
                        "give the host another name in the manifest (hostname); if that machine is gone, kubectl delete node "
                                + node.name());
    }

    private static Optional<Problem> badName(String name) {
        var why = (name + ".").startsWith("localhost.")
                ? "is every host's name"
                : name.length() > LONGEST
                        ? "is longer than " + LONGEST + " characters"
                        : NAME.matcher(name).matches() ? "" : "has other characters than letters, digits, - and .";
        return why.isEmpty()
                ? Optional.empty()
                : Problem.of(
                        "the host's name \"" + name + "\" cannot be a node's: it " + why,
                        "give the host another one in the manifest (hostname), or on the host: hostnamectl set-hostname");
    }
}
