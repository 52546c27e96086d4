package dev.kubeone.steps.network;

import dev.kubeone.model.manifest.ClusterSubnet;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostGuard;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Blocks a change of the pod or Service subnet, because existing nodes and Services have addresses in the current ones.
 */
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

    /** @param is the controller manager's value: one subnet, or a comma-separated subnet per IP family */
    private static Optional<Problem> changed(ClusterView view, String field, String is) {
        var wanted = ClusterSubnet.of(view.manifest().clusterNetwork()).stream()
                .filter(subnet -> subnet.field().startsWith(field))
                .map(ClusterSubnet::text)
                .sorted()
                .toList();
        return is.isEmpty() || Stream.of(is.split(",")).sorted().toList().equals(wanted)
                ? Optional.empty()
                : Problem.of(
                        "the cluster's " + field + " is " + is + ", but the manifest specifies "
                                + String.join(",", wanted) + "; it cannot be changed in a running cluster",
                        "revert clusterNetwork." + field + "; to use another subnet, install a new cluster and move the"
                                + " workloads");
    }
}
