package dev.kubeone.steps.repair;

import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.model.facts.SafetyFacts.EtcdFacts;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.EtcdCheck.Member;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.TreeMap;

/** Predicts the facts after {@link Repair} has removed members and Nodes and reset hosts. */
record FactsAfterRepair(
        ClusterView view, List<Defect> resets, List<Member> members, List<String> nodes, boolean freesSpace) {
    /** The checks whose facts describe the node and not its host. */
    private static final List<String> OF_NODE = List.of("etcd.", "kubelet.", "pki.", "services.", "dns.", "network.");

    ClusterFacts facts() {
        return view.facts()
                .with(
                        view.facts().hosts().stream().map(this::host).toList(),
                        api(view.facts().api()));
    }

    private HostFacts host(HostFacts host) {
        if (isReset(host.host())) {
            return reset(host);
        }
        var left = members.stream()
                .anyMatch(member -> member.name().equals(host.cluster().nodeName()));
        var corrupt = EtcdCheck.ETCD.of(host).corruptMembers();
        var disarmed = !corrupt.isEmpty() && corrupt.stream().allMatch(this::isRemoved);
        return host.toBuilder()
                .cluster(left ? host.cluster().toBuilder().etcdData(false).build() : host.cluster())
                .checks(host.checks().stream()
                        .filter(fact ->
                                !outdated(fact) && !(disarmed && fact.equals(CheckFact.of("etcd.alarm", "CORRUPT"))))
                        .toList())
                .build();
    }

    private boolean outdated(CheckFact fact) {
        return switch (fact.key()) {
            case "etcd.members", "etcd.peers", "etcd.corruptMembers" -> isRemoved(fact.value(0));
            case "etcd.unstartedMembers" ->
                members.stream().anyMatch(member -> member.peerUrl().equals(fact.value(0)));
            case "etcd.alarm" -> isDisarmed(fact.value(0));
            default -> false;
        };
    }

    private static HostFacts reset(HostFacts host) {
        var files = new TreeMap<>(host.files());
        files.keySet().removeIf(path -> path.startsWith("/var/lib/kubelet/"));
        return host.toBuilder()
                .cluster(ClusterState.NONE.toBuilder()
                        .owner(host.cluster().owner())
                        .nodeName(host.cluster().nodeName())
                        .build())
                .machine(host.machine().toBuilder().listeningPorts(List.of()).build())
                .components(ComponentFacts.NONE)
                .record(RecordFacts.NONE)
                .files(files)
                .checks(host.checks().stream()
                        .filter(fact -> fact.key().equals("etcd.otherFiles")
                                || OF_NODE.stream().noneMatch(fact.key()::startsWith))
                        .toList())
                .build();
    }

    private ApiFacts api(ApiFacts now) {
        var names = members.stream().map(Member::name).toList();
        var voters = (int) members.stream()
                .filter(member -> member.votes() && !member.name().isEmpty())
                .count();
        var etcd = now.safety().etcd().stream()
                .filter(member -> !isReset(member.host()))
                .map(member -> new EtcdFacts(
                        member.host(),
                        isDisarmed(member.problem()) ? "" : member.problem(),
                        member.members() - voters,
                        member.bytes(),
                        member.alarms().stream()
                                .filter(alarm -> !isDisarmed(alarm))
                                .toList(),
                        member.unlike(),
                        member.unknown()))
                .toList();
        // Symptoms may be effects of what is repaired. The run checks for them again when it finishes.
        return now.toBuilder()
                .symptoms(List.of())
                .nodes(now.nodes().stream()
                        .filter(node -> !nodes.contains(node.name()))
                        .toList())
                .etcdMembers(now.etcdMembers().stream()
                        .filter(name -> !names.contains(name))
                        .toList())
                .safety(now.safety().withEtcd(etcd))
                .build();
    }

    private boolean isDisarmed(String alarm) {
        return freesSpace && alarm.contains("NOSPACE");
    }

    private boolean isReset(String host) {
        return resets.stream().anyMatch(defect -> defect.host().name().equals(host));
    }

    private boolean isRemoved(String id) {
        return members.stream().anyMatch(member -> member.id().equals(id));
    }
}
