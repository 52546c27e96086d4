package dev.kubeone.steps.repair;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;
import static dev.kubeone.steps.network.NetworkCheck.NETWORK;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.Optional;

/** Finds the hosts and etcd members to replace. A host that is unreachable, slow or merely stopped is never one of them. */
final class Diagnosis {
    private final ClusterView view;
    private final Optional<EtcdCluster> etcd;

    Diagnosis(ClusterView view) {
        this.view = view;
        this.etcd = EtcdCluster.current(view);
    }

    List<Defect> defects() {
        return view.servingHosts().stream()
                .filter(host -> host.observed() && !view.standsIn(host))
                .flatMap(host -> defect(host).stream())
                .toList();
    }

    private Optional<Defect> defect(HostView host) {
        var member = etcd.flatMap(cluster -> cluster.member(host));
        if (!host.member()) {
            return member.filter(any -> !host.facts().cluster().etcdData())
                    .map(any -> new Defect(host, "the host no longer has the data of its etcd member", member, false));
        }
        var moved = NETWORK.of(host)
                .lostAddress()
                .map(old -> "its address changed from " + old + " to "
                        + host.config().privateAddress())
                .map(why -> new Defect(host, why, member, false));
        if (IdentityGuards.SameRole.controlPlane(host)) {
            return etcd.filter(any -> host.controlPlane())
                    .flatMap(cluster -> moved.or(() -> ofMember(cluster, host, member)));
        }
        if (!view.facts().api().reachable()) {
            return Optional.empty();
        }
        return moved.or(() -> host.controlPlane() && host.facts().cluster().complete()
                ? Optional.of(new Defect(
                        host, "it is a worker, but the manifest lists it as a control plane", member, host.ready()))
                : Optional.empty());
    }

    private static Optional<Defect> ofMember(EtcdCluster cluster, HostView host, Optional<Member> member) {
        var facts = ETCD.of(host);
        // The kubelet may use the local API server, which needs the member. Its Node stays Ready for a while without
        // it.
        var drains = host.ready() && host.facts().cluster().apiHealthy();
        if (!host.facts().cluster().etcdData() || facts.lostItsData()) {
            return Optional.of(new Defect(host, "its etcd data is missing", member, drains));
        }
        if (cluster.contains(host)) {
            // With this alarm, etcd refuses the writes that a drain needs.
            return member.filter(own -> facts.corruptMembers().contains(own.id()))
                    .map(any -> new Defect(host, "etcd reports its data as corrupt", member, false));
        }
        if (facts.status()
                .filter(status -> !cluster.isSame(status) || !status.leader().isEmpty())
                .isPresent()) {
            // The host's API server reads from that member until it is stopped.
            return Optional.of(new Defect(host, "its etcd member belongs to a different etcd cluster", member, false));
        }
        if (member.isEmpty()) {
            return Optional.of(new Defect(host, "its etcd member was removed from the cluster", member, false));
        }
        return facts.damage()
                .map(error -> new Defect(host, "its etcd data is unusable (" + error + ")", member, drains));
    }

    /** Returns the members that are down and belong to no host of the manifest. */
    List<Member> abandoned() {
        if (etcd.isEmpty() || view.unlisted().unknownHost().isPresent()) {
            return List.of();
        }
        var cluster = etcd.get();
        var listed = view.servingHosts().stream()
                .flatMap(host -> cluster.member(host).stream())
                .toList();
        return cluster.members().stream()
                .filter(member -> !listed.contains(member) && !cluster.isUp(member))
                .toList();
    }

    /** Returns the control plane Nodes that have neither an etcd member nor a host, as after a recovery. */
    List<String> lostNodes() {
        if (etcd.isEmpty() || view.unlisted().unknownHost().isPresent()) {
            return List.of();
        }
        return view.facts().api().nodes().stream()
                .filter(node -> node.controlPlane() && !etcd.get().lists(node.name()))
                .filter(node -> view.unlisted().listed(node) ? hasNewHost(node) : view.removesHosts())
                .map(NodeFacts::name)
                .toList();
    }

    /** The new host would inherit the addresses of the Node. */
    private boolean hasNewHost(NodeFacts node) {
        return view.servingHosts().stream()
                .anyMatch(host -> host.observed()
                        && !host.member()
                        && host.nodeName().equals(node.name())
                        && (view.removesHosts() || !node.ready()));
    }

    /** Returns a host whose member has no defect, to change the membership from. */
    Optional<HostView> intact(List<Defect> defects) {
        return view.controlPlanesLeaderFirst().stream()
                .filter(host -> host.member()
                        && defects.stream().noneMatch(defect -> defect.host().equals(host)))
                .filter(host -> etcd.map(cluster -> cluster.contains(host)).orElse(true))
                .findFirst();
    }

    boolean isUp(Member member) {
        return etcd.filter(cluster -> cluster.isUp(member)).isPresent();
    }
}
