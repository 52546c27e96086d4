package dev.kubeone.steps.network;

import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/** Nodes and Services have their addresses, which another network would not contain. */
public final class SameSubnets extends HostGuard {
    @Override
    protected Optional<Problem> check(ClusterView view, HostView host) {
        var cluster = host.facts().cluster();
        return !host.member()
                ? Optional.empty()
                : Stream.of(
                                changed(view, "podSubnet", cluster.podSubnet()),
                                changed(view, "serviceSubnet", cluster.serviceSubnet()))
                        .flatMap(Optional::stream)
                        .findFirst();
    }

    /** @param is as the controller manager has it: one network, or one of each family with a comma */
    private static Optional<Problem> changed(ClusterView view, String field, String is) {
        var wanted = ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                .filter(subnet -> subnet.field().startsWith(field))
                .map(ClusterSubnet::text)
                .sorted()
                .toList();
        return is.isEmpty() || Stream.of(is.split(",")).sorted().toList().equals(wanted)
                ? Optional.empty()
                : Problem.of(
                        "the cluster's " + field + " is " + is + ", the manifest wants " + String.join(",", wanted)
                                + ", and that of a running cluster cannot be changed",
                        "set clusterNetwork." + field + " back; for another one install a new cluster and move the"
                                + " workloads");
    }
}
