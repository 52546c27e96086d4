package dev.kubeone.steps.etcd;

import static dev.kubeone.steps.etcd.EtcdCheck.ETCD;

import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.etcd.EtcdCheck.Status;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * An etcd cluster that has a quorum, as its members report it.
 *
 * <p>The control planes can run several. A first member that lost its data founds a new cluster, even with the old
 * cluster and member IDs, and members that return after a recovery still elect a leader among themselves.
 *
 * @param hosts the hosts whose member responds and follows this cluster's leader; at least one
 */
public record EtcdCluster(List<HostView> hosts) {

    /** Returns the clusters on the control plane hosts, including hosts that are being removed. */
    public static List<EtcdCluster> all(ClusterView view) {
        var groups = new LinkedHashMap<String, List<HostView>>();
        for (var host : candidates(view)) {
            ETCD.of(host)
                    .status()
                    .filter(status -> !status.leader().isEmpty())
                    .ifPresent(status -> groups.computeIfAbsent(key(host, status), any -> new ArrayList<>())
                            .add(host));
        }
        return groups.values().stream().map(EtcdCluster::new).toList();
    }

    /** Members may report different leaders during an election, so the leader does not identify a cluster. */
    private static String key(HostView host, Status status) {
        return status.clusterId() + (ETCD.of(host).members().size() == 1 ? "/" + host.name() : "");
    }

    /**
     * Returns the cluster that has the current data. Empty if no cluster has a quorum, or if the facts do not show which
     * one is current.
     */
    public static Optional<EtcdCluster> current(ClusterView view) {
        var current = all(view).stream()
                .filter(cluster -> candidates(view).stream().allMatch(cluster::prevailsOver))
                .toList();
        return current.size() == 1 ? Optional.of(current.get(0)) : Optional.empty();
    }

    /**
     * Whether the host's member is running. Its own response also counts, because the status of its mirror pod can lag
     * behind a restart by a minute or more.
     */
    public static boolean runsOn(ClusterView view, HostView host) {
        return view.facts().api().etcdMembers().contains(host.nodeName())
                || (ETCD.of(host).alarm().isEmpty()
                        && current(view)
                                .filter(cluster -> cluster.contains(host))
                                .flatMap(cluster -> cluster.member(host))
                                .filter(Member::votes)
                                .isPresent());
    }

    /** The hosts that can have a member. */
    public static List<HostView> candidates(ClusterView view) {
        return Stream.concat(
                        view.controlPlanes().stream(), view.leaving().stream().filter(HostView::controlPlane))
                .distinct()
                .toList();
    }

    /** Whether the host has no data that could be more current than this cluster's. */
    private boolean prevailsOver(HostView other) {
        var facts = ETCD.of(other);
        if (contains(other) || !other.facts().cluster().etcdData()) {
            return true;
        }
        var several = members().stream().filter(Member::votes).count() > 1;
        if (facts.generationNumber() != generation()) {
            // A restored or recovered member lists only those that joined it later.
            var joinedIt =
                    facts.members().stream().anyMatch(member -> hosts.stream().anyMatch(own -> isOn(member, own)));
            return facts.generationNumber() < generation()
                    || (several && (joinedIt || facts.damage().isPresent()));
        }
        // A single member may be an empty new cluster, which must not replace members that have the data.
        return several
                || !other.member()
                || facts.damage().filter(line -> line.contains("removed")).isPresent();
    }

    public boolean contains(HostView host) {
        return hosts.stream().anyMatch(own -> own.name().equals(host.name()));
    }

    /** Whether a member reports this cluster's ID. */
    public boolean isSame(Status status) {
        return ETCD.of(hosts.get(0))
                .status()
                .filter(own -> own.clusterId().equals(status.clusterId()))
                .isPresent();
    }

    public long generation() {
        return hosts.stream()
                .mapToLong(host -> ETCD.of(host).generationNumber())
                .max()
                .orElse(0);
    }

    public List<Member> members() {
        return ETCD.of(hosts.get(0)).members();
    }

    /** kubeadm names each member after its node. */
    public boolean lists(String node) {
        return members().stream().anyMatch(member -> member.name().equals(node));
    }

    /** Returns the host's entry in the member list. */
    public Optional<Member> member(HostView host) {
        if (contains(host)) {
            return members().stream().filter(member -> isOn(member, host)).findFirst();
        }
        var others = members().stream()
                .filter(member -> hosts.stream().noneMatch(own -> isOn(member, own)))
                .toList();
        var config = host.config();
        // A name alone proves nothing about a new host: the member may still run on the old one.
        var named = host.member() || !host.facts().reachable();
        return Stream.concat(
                        others.stream()
                                .filter(member ->
                                        member.isAt(config.privateAddress()) || member.isAt(config.publicAddress())),
                        others.stream().filter(member -> named && member.name().equals(host.nodeName())))
                .findFirst();
    }

    private static boolean isOn(Member member, HostView host) {
        return ETCD.of(host)
                .status()
                .filter(status -> status.memberId().equals(member.id()))
                .isPresent();
    }

    /** Whether the member responded on its host, or one that did is connected to it. */
    public boolean isUp(Member member) {
        return hosts.stream()
                .anyMatch(host -> isOn(member, host) || ETCD.of(host).peers().contains(member.id()));
    }
}
