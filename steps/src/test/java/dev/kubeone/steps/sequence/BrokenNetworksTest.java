package dev.kubeone.steps.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.Symptom;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.network.RenewPodRange;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests network failures that host and API probes detect but Node and Pod statuses do not show. */
class BrokenNetworksTest {
    private static final CheckFact LOST = CheckFact.of("services.dnsPacketsLost", "10.96.0.10:9153");

    private static ClusterView cluster(CheckFact seen, List<Symptom> symptoms, UnaryOperator<NodeFacts> node) {
        var view = UpgradeExample.at("1.34.4").to("1.34.4").wanted();
        var hosts = view.facts().hosts().stream()
                .map(facts -> facts.host().equals("w-1")
                        ? facts.toBuilder().checks(List.of(seen)).build()
                        : facts)
                .toList();
        var nodes = view.facts().api().nodes().stream()
                .map(each -> each.name().equals("w-1") ? node.apply(each) : each)
                .toList();
        return view.seeing(new ClusterFacts(
                hosts,
                view.facts().api().toBuilder().nodes(nodes).symptoms(symptoms).build(),
                FormerHosts.NONE));
    }

    private static List<String> found(CheckFact seen, Symptom... symptoms) {
        return found(cluster(seen, List.of(symptoms), node -> node));
    }

    private static List<String> found(ClusterView view) {
        return ClusterFindings.of(view).stream()
                .map(finding -> finding.sentence() + " → " + finding.next())
                .toList();
    }

    @Test
    void eachHasAFix() {
        assertThat(found(LOST)).singleElement().asString().contains("responses from CoreDNS", "UDP 8472");
        assertThat(found(CheckFact.of("services.noProxy", "https://10.96.0.1", "Connection refused")))
                .singleElement()
                .asString()
                .contains("Services are unreachable at https://10.96.0.1: Connection refused", "kube-proxy");
        assertThat(found(CheckFact.of("disk.readOnly", "/var/lib/containerd")))
                .singleElement()
                .asString()
                .contains("/var/lib/containerd is read-only", "dmesg");
        assertThat(found(CheckFact.of("network.missingPlugin", "/opt/cni/bin/portmap", "10-flannel.conflist")))
                .singleElement()
                .asString()
                .contains("/opt/cni/bin/portmap is missing", "kubernetes-cni");
        assertThat(found(CheckFact.of("services.refusedToPods", "https://10.96.0.1", "No route to host")))
                .singleElement()
                .asString()
                .contains("its pods cannot reach the API at https://10.96.0.1", "TCP port 6443")
                .doesNotContain("kube-proxy");
        assertThat(found(CheckFact.of("disk.full", "/run", "12 KB")))
                .singleElement()
                .asString()
                .contains("/run is full (12 KB free)", "du -xh /run");
        assertThat(found(CheckFact.of("pki.replacedTokenKey", "/etc/kubernetes/pki/sa.pub")))
                .singleElement()
                .asString()
                .contains("rejects service account tokens", "restore the previous sa.key and sa.pub");
        assertThat(found(CheckFact.of("network.isolatedPods", "shop/web-1", "containerd-net")))
                .singleElement()
                .asString()
                .contains(
                        "pod shop/web-1 is attached to the network containerd-net", "kubectl -n shop delete pod web-1");
    }

    @Test
    void restoresLostNodeNetworkState() {
        assertThat(repaired(CheckFact.of("network.missingRoutes", "flannel")))
                .isEqualTo("flannel has lost its routes to pods on other nodes");
        assertThat(repaired(CheckFact.of("network.missingPlugin", "/opt/cni/bin/flannel", "10-flannel.conflist")))
                .isEqualTo("/opt/cni/bin/flannel is missing, so pods get no network");
        assertThat(repaired(CheckFact.of("services.rulesMissing", "https://10.96.0.1", "Connection refused")))
                .isEqualTo("kube-proxy rules are missing and https://10.96.0.1 is unreachable: Connection refused");
    }

    @Test
    void aHostIsNotBlamedForRoutesToNodesOnWhichFlannelNeverStarted() {
        var view = cluster(
                CheckFact.of("network.missingRoutes", "flannel"),
                List.of(),
                node -> node.toBuilder()
                        .annotations(Map.of("flannel.alpha.coreos.com/public-ip", "192.0.2.14"))
                        .build());

        assertThat(view.hosts())
                .allSatisfy(host ->
                        assertThat(new RenewPodRange().needed(view, host)).isEmpty());
    }

    @Test
    void aHostWhoseObservationTimesOutIsNotCalledUnreachable() {
        var view = cluster(LOST, List.of(), node -> node);
        var slow = new Failure(
                FailureKind.COMMAND_FAILED, "observe the host", "w-1", "timed out after 60 s", "check its load");
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals("w-1") ? HostFacts.unreachable("w-1", slow) : host)
                .toList();

        assertThat(found(view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE))))
                .containsExactly("w-1: could not check the host: timed out after 60 s → check its load");
    }

    @Test
    void aCheckWithoutAResultIsReportedAndRepairsNothing() {
        var view = cluster(CheckFact.of("host.unknown", "Services", "Connection timed out"), List.of(), node -> node);

        assertThat(found(view))
                .singleElement()
                .asString()
                .startsWith("w-1: could not check Services: Connection timed out → run the command again");
        assertThat(view.hosts())
                .allMatch(host -> new RenewPodRange().needed(view, host).isEmpty());
    }

    private static String repaired(CheckFact seen) {
        var view = cluster(seen, List.of(), node -> node);
        var host = view.hosts().stream()
                .filter(each -> each.name().equals("w-1"))
                .findFirst()
                .orElseThrow();
        assertThat(found(view)).as("it is not for a person to cure").isEmpty();
        return new RenewPodRange().needed(view, host).orElseThrow().reason();
    }

    @Test
    void findsOtherClusterCaOnAffectedHost() {
        var view = cluster(LOST, List.of(), node -> node);
        var hosts = view.facts().hosts().stream()
                .map(facts -> facts.toBuilder()
                        .checks(List.of())
                        .cluster(facts.cluster().toBuilder()
                                .caHash(facts.host().equals("w-1") ? "theirs" : "ours")
                                .build())
                        .build())
                .toList();

        assertThat(found(view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE))))
                .singleElement()
                .asString()
                .startsWith("w-1: its /etc/kubernetes/pki/ca.crt is not the cluster CA");
    }

    @Test
    void reportsUnstartedEtcdMemberOnce() {
        var ghost = CheckFact.of("etcd.unstartedMembers", "https://198.51.100.7:2380");
        var view = cluster(LOST, List.of(), node -> node);
        var hosts = view.facts().hosts().stream()
                .map(facts -> facts.toBuilder()
                        .checks(facts.host().startsWith("cp") ? List.of(ghost) : List.of())
                        .cluster(facts.cluster().toBuilder().caHash("ours").build())
                        .build())
                .toList();

        assertThat(found(view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE))))
                .singleElement()
                .asString()
                .contains("the etcd member at https://198.51.100.7:2380 never started", "apply --remove-hosts");
    }

    @Test
    void findsReadyNodeThatAcceptsNoPods() {
        var full = List.of(new Taint("node.kubernetes.io/disk-pressure", "", "NoSchedule"));
        var view = cluster(
                CheckFact.of("etcd.otherFiles", ""),
                List.of(),
                node -> node.toBuilder().taints(full).build());

        assertThat(found(view))
                .singleElement()
                .asString()
                .contains("w-1: the node is under disk pressure, so its kubelet evicts pods and rejects new ones");
    }

    @Test
    void reportsMovedHostInsteadOfSymptoms() {
        var moved = cluster(
                LOST,
                List.of(),
                node -> node.toBuilder().addresses(List.of("198.51.100.7")).build());

        assertThat(found(moved))
                .singleElement()
                .asString()
                .contains("its node has the address 198.51.100.7", "apply to rejoin it")
                .doesNotContain("8472");
    }

    @Test
    void reportsLocalNameServerIfCoreDnsIsAffected() {
        var local = CheckFact.of("dns.unusableServers", "127.0.0.53", "/etc/resolv.conf");

        assertThat(found(local)).as("CoreDNS asks others").isEmpty();
        assertThat(found(local, new Symptom("workload/coredns", "it has ended 3 times", "see its log")))
                .anyMatch(
                        found -> found.contains("/etc/resolv.conf lists the host itself as a name server (127.0.0.53)")
                                && found.contains("rollout restart deployment coredns"));
    }

    @Test
    void symptomIsAFindingWithAFix() {
        assertThat(found(LOST, new Symptom("kubelet/w-1", "no kubelet", "open 10250")))
                .contains("cluster: no kubelet → open 10250");
    }

    @Test
    void planStaysApprovedWhilePodKeepsCrashing() {
        var plans = Stream.of("it has ended 3 times", "it has ended 4 times")
                .map(what -> cluster(LOST, List.of(new Symptom("workload/coredns", what, "see its log")), node -> node))
                .map(view -> Planner.plan(RunKind.UPGRADE, view))
                .toList();

        assertThat(plans.get(1).warnings()).contains("it has ended 4 times → see its log");
        assertThat(plans.get(1).hash()).isEqualTo(plans.get(0).hash());
    }
}
