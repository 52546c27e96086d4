package dev.kubeone.steps.sequence;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.steps.controlplane.CheckControlPlane;
import dev.kubeone.steps.drain.DrainNode;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.nodes.RemoveNode;
import dev.kubeone.steps.operation.OutlineBuilder;
import dev.kubeone.steps.operation.reset.ResetHost;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.step.Step;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Removes hosts that are no longer in the manifest from a running cluster. Each host is drained and reset. Its Node is
 * deleted last, so that an interrupted run can find the host again. Control plane nodes are removed one at a time and
 * only while all etcd members are running, which preserves quorum.
 */
public final class LeavingHosts {
    private static final DrainNode DRAIN = new DrainNode();
    private static final ResetHost RESET = new ResetHost();
    private static final RemoveNode REMOVE_NODE = new RemoveNode();
    private static final CheckControlPlane GATE = new CheckControlPlane();

    private final ClusterView view;

    public LeavingHosts(ClusterView view) {
        this.view = view;
    }

    public static Stream<Step<?>> steps() {
        return Stream.of(DRAIN, RESET, REMOVE_NODE);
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
        return view.controlPlanes().size() + (int) unlisted;
    }

    /** An earlier run may have reset this control plane host or removed its member without deleting its Node. */
    private static boolean hasLeftEtcd(ClusterView view, HostView host) {
        return host.controlPlane()
                && ((host.facts().reachable() && !host.facts().cluster().etcdData())
                        || !mayBeMember(view, host.nodeName()));
    }

    private static boolean mayBeMember(ClusterView view, String node) {
        return EtcdCluster.current(view).map(cluster -> cluster.lists(node)).orElse(true);
    }

    public void outline(OutlineBuilder outline) {
        var leaving = view.leaving().stream()
                .filter(host -> host.node() != null && whyStays(host.node()).isEmpty())
                .toList();
        var workers = outline.stage("Remove workers that are not in the manifest");
        leaving.stream()
                .filter(host -> !host.controlPlane())
                .forEach(host -> leave(workers.lane(host.name()), host).end());
        workers.end();
        var members = members(view);
        var witness = view.controlPlanesLeaderFirst().get(0);
        for (var host : leaving.stream().filter(HostView::controlPlane).toList()) {
            members -= hasLeftEtcd(view, host) ? 0 : 1;
            var stage = outline.stage("Remove control plane " + host.name() + ", which is not in the manifest");
            leave(stage.lane(host.name()), host)
                    .planned(GATE.planned(view, witness, members, host))
                    .end()
                    .end();
        }
    }

    private OutlineBuilder.LaneBuilder leave(OutlineBuilder.LaneBuilder lane, HostView host) {
        return lane.planned(DRAIN.planned(view, host, "the host is no longer in the manifest"))
                .planned(RESET.leaving(view, host))
                .planned(REMOVE_NODE.needed(view, host));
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
                .map(host -> whyStays(host, node))
                .orElseGet(() -> Problem.of(" and has no address", "drain and delete the node manually"));
    }

    private Optional<Problem> whyStays(HostView host, NodeFacts node) {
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
                && !facts.cluster().owner().equals(view.manifest().name())) {
            return Problem.of(
                    " and is kept because the host at " + host.config().publicAddress()
                            + " is not marked as part of this cluster",
                    "drain and delete the node, and run kubeadm reset on its host");
        }
        return host.controlPlane() ? whyControlPlaneStays(node) : Optional.empty();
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
