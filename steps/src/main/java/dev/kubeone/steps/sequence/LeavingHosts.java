package dev.kubeone.steps.sequence;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.record.ObservedRecord;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Decides which of the nodes that are not in the manifest a run removes. */
public final class LeavingHosts {

    private final ClusterView view;
    private final Optional<Problem> missingWorker;
    private final String clusterId;

    public LeavingHosts(ClusterView view) {
        this.view = view;
        this.missingWorker = missingWorker(view);
        this.clusterId = view.removesHosts() ? new ObservedRecord(view).id() : "";
    }

    /** Returns the number of etcd members, including those on control plane nodes that are not in the manifest. */
    public static int members(ClusterView view) {
        var gone = view.leaving().stream()
                .filter(host -> hasLeftEtcd(view, host))
                .map(HostView::nodeName)
                .toList();
        var unlisted = view.unlisted().nodes().stream()
                .filter(node -> node.controlPlane() && !gone.contains(node.name()) && mayBeMember(view, node.name()))
                .count();
        return view.staying().controlPlanes().size() + (int) unlisted;
    }

    /** An earlier run may have reset this control plane host or removed its member without deleting its Node. */
    public static boolean hasLeftEtcd(ClusterView view, HostView host) {
        return host.controlPlane()
                && ((host.facts().reachable() && !host.facts().cluster().etcdData())
                        || !mayBeMember(view, host.nodeName()));
    }

    private static boolean mayBeMember(ClusterView view, String node) {
        return EtcdCluster.current(view).map(cluster -> cluster.lists(node)).orElse(true);
    }

    /** Returns the hosts that the run removes. */
    public List<HostView> removed() {
        return view.leaving().stream().filter(host -> whyStays(host).isEmpty()).toList();
    }

    /** Returns the new control planes that join in turn with the removal of the old ones. */
    public List<HostView> successors() {
        return removed().stream().anyMatch(host -> host.controlPlane() && !hasLeftEtcd(view, host))
                ? view.joining().stream().filter(HostView::controlPlane).toList()
                : List.of();
    }

    /** Returns the other new hosts, with those that a canceled run has joined, which may not have passed their checks. */
    public List<HostView> joinedBeforeRemovals() {
        var added = removed().isEmpty()
                ? Set.<String>of()
                : Set.copyOf(view.facts().former().added());
        var earlier = view.servingHosts().stream().filter(host -> host.member() && added.contains(host.name()));
        return Stream.concat(view.without(successors()).joining().stream(), earlier)
                .toList();
    }

    /** Returns why an unlisted node is kept, as a sentence suffix, or empty if it is removed. */
    Optional<Problem> whyStays(NodeFacts node) {
        if (!view.removesHosts()) {
            return Problem.of(
                    "", "add its host to the manifest, or remove the node with kubeone-client apply --remove-hosts");
        }
        var unknown = view.unlisted().unknownHost();
        if (unknown.isPresent()) {
            return Problem.of(
                    " and is kept because " + unknown.get() + " is unreachable and the node may belong to it",
                    "make " + unknown.get() + " reachable, or set its hostname in the manifest");
        }
        return view.leaving().stream()
                .filter(host -> node.equals(host.node()))
                .findFirst()
                .map(this::whyStays)
                .orElseGet(() -> Problem.of(" and has no address", "drain and delete the node manually"));
    }

    /** @param host one of the view's leaving hosts */
    public Optional<Problem> whyStays(HostView host) {
        var facts = host.facts();
        if (!facts.reachable()) {
            return Problem.of(
                    " and is kept because " + facts.whyUnobserved(),
                    facts.silence().next().replaceFirst("[.]$", "") + "; if it is permanently lost, "
                            + (host.controlPlane()
                                    ? "power it off and run the command again"
                                    : "run kubectl delete node " + host.nodeName()));
        }
        if (facts.cluster().any()
                && (!facts.cluster().owner().equals(view.manifest().name())
                        || new ObservedRecord(view).otherId(facts, clusterId).isPresent())) {
            return Problem.of(
                    " and is kept because the host at " + host.config().publicAddress()
                            + " is not marked as part of this cluster",
                    "drain and delete the node, and run kubeadm reset on its host");
        }
        return host.controlPlane() ? whyControlPlaneStays(Objects.requireNonNull(host.node())) : missingWorker;
    }

    /** A run continues without an unreachable worker, which must not cost the capacity that it was to replace. */
    private static Optional<Problem> missingWorker(ClusterView view) {
        return view.manifest().staticWorkers().hosts().stream()
                .filter(host -> view.facts()
                        .host(host.displayName())
                        .filter(HostFacts::reachable)
                        .isEmpty())
                .filter(host -> !view.unlisted().hasNode(host))
                .findFirst()
                .map(host -> new Problem(
                        " and is kept because the new worker node " + host.displayName() + " is unreachable",
                        "make " + host.displayName() + " reachable, or remove it from the manifest"));
    }

    private Optional<Problem> whyControlPlaneStays(NodeFacts node) {
        var address = view.manifest().apiEndpoint().host();
        if (node.addresses().contains(address)) {
            return Problem.of(
                    " and is kept because the API endpoint uses its address " + address,
                    "set apiEndpoint.virtualIP, or set apiEndpoint.host to a load balancer");
        }
        var leaving = view.leaving().stream().filter(HostView::controlPlane).filter(other -> !hasLeftEtcd(view, other));
        // New control planes join before any is removed, and their joins cannot be skipped.
        var staying = view.controlPlanes().stream()
                .filter(other -> other.member() || !other.facts().reachable());
        var ill = Stream.concat(staying, leaving)
                .filter(other -> !EtcdCluster.runsOn(view, other))
                .findFirst();
        return ill.flatMap(other -> Problem.of(
                " and is kept because no etcd member can be removed while the member on " + other.name()
                        + " is not running",
                "repair " + other.name() + " first"));
    }
}
