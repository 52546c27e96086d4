package dev.kubeone.steps.index;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.facts.RecordFacts;
import dev.kubeone.model.facts.RecordFacts.FileDrift;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.check.Scope;
import dev.kubeone.steps.etcd.EtcdCheck;
import dev.kubeone.steps.etcd.LostMembers;
import dev.kubeone.steps.kubelet.KubeletGuards;
import dev.kubeone.steps.nodes.IdentityGuards;
import dev.kubeone.steps.pki.PkiCheck;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests clusters that changed between two runs, through manual edits or the passage of time. */
class TouchedClustersTest {
    private static final String MANIFEST = "/etc/kubernetes/manifests/kube-apiserver.yaml";

    private static ClusterView cluster(String host, UnaryOperator<HostFacts> changed) {
        var view = UpgradeExample.at("1.34.4").to("1.34.4").notReady("cp-3").wanted();
        var facts = view.facts();
        var hosts = facts.hosts().stream()
                .map(each -> each.host().equals(host) ? changed.apply(each) : each)
                .toList();
        var api = facts.api().toBuilder()
                .etcdMembers(List.of("cp-1", "cp-2"))
                .nodes(facts.api().nodes().stream()
                        .filter(node -> !node.name().equals("cp-2") || !host.equals("cp-2"))
                        .toList())
                .build();
        return view.seeing(new ClusterFacts(hosts, api, FormerHosts.NONE));
    }

    private static HostFacts with(HostFacts facts, ClusterState cluster) {
        return facts.toBuilder().cluster(cluster).build();
    }

    @Test
    void noControlPlaneJoinsBesideALostMemberOfEtcd() {
        assertThat(new LostMembers().blockers(cluster("cp-2", facts -> with(facts, ClusterState.NONE))))
                .singleElement()
                .satisfies(blocker -> {
                    assertThat(blocker.where()).isEqualTo("cp-3");
                    assertThat(blocker.next()).contains("start its host", "apply --remove-hosts");
                });
        assertThat(new LostMembers().blockers(cluster("", facts -> facts)))
                .as("nobody joins")
                .isEmpty();
    }

    @Test
    void aNodeKeepsItsRole() {
        var worker =
                ClusterState.NONE.toBuilder().kubeletConf(true).complete(true).build();

        assertThat(new IdentityGuards.SameRole().blockers(cluster("cp-2", facts -> with(facts, worker))))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why())
                        .isEqualTo(
                                "the host is a worker of this cluster, but the manifest lists it as a control plane"));
        assertThat(new IdentityGuards.SameRole()
                        .blockers(cluster(
                                "w-1",
                                facts -> with(
                                        facts,
                                        worker.toBuilder().adminConf(true).build()))))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why()).contains("a control plane of this cluster"));
        assertThat(new IdentityGuards.SameRole().blockers(cluster("", facts -> facts)))
                .isEmpty();
    }

    @Test
    void nodeNameMustMatchManifest() {
        assertThat(new IdentityGuards.SameNames().blockers(cluster("w-1", facts -> node(facts, "w-2"))))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.sentence())
                        .isEqualTo(
                                "w-1: the host at 192.0.2.14 is the node w-2, but its hostname in the manifest is w-1 → set"
                                        + " hostname: w-2 in the manifest; a node cannot be renamed without a reset"));
        assertThat(new IdentityGuards.SameNames().blockers(cluster("w-1", facts -> node(facts, "W-1"))))
                .as("the API knows lower case only")
                .isEmpty();
        assertThat(new IdentityGuards.SameNames()
                        .blockers(cluster(
                                "w-1",
                                facts -> with(
                                        facts,
                                        facts.cluster().toBuilder()
                                                .nodeName("w-1")
                                                .registersAs("web-7")
                                                .build()))))
                .as("the host itself was renamed")
                .isEmpty();
        assertThat(new IdentityGuards.SameNames()
                        .blockers(cluster(
                                "w-1",
                                facts -> with(
                                        facts,
                                        facts.cluster().toBuilder()
                                                .nodeName("w-2")
                                                .owner("other")
                                                .build()))))
                .as("another cluster's node")
                .isEmpty();
    }

    @ParameterizedTest
    @EnumSource(
            value = RunKind.class,
            names = {"APPLY", "INSTALL", "RECONCILE", "RESET", "UPGRADE"})
    void onlyResetAllowsWrongNames(RunKind kind) {
        var plan = Planner.plan(kind, cluster("w-1", facts -> node(facts, "w-2")));

        assertThat(plan.blockers().stream().filter(blocker -> blocker.guard().equals("SameNames")))
                .hasSize(kind == RunKind.RESET ? 0 : 1);
    }

    private static HostFacts node(HostFacts facts, String name) {
        return with(facts, facts.cluster().toBuilder().nodeName(name).build());
    }

    @Test
    void reportsEtcdAlarmWithFix() {
        var full = CheckFact.of("etcd.alarm", "NOSPACE");

        assertThat(EtcdCheck.ETCD
                        .alarm()
                        .blockers(cluster(
                                "cp-1",
                                facts -> facts.toBuilder().checks(List.of(full)).build())))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.next()).contains("kubeone-client apply"));
    }

    @Test
    void reportsIrreplaceableKeyBeforeAnyRestart() {
        var key = CheckFact.of("pki.missingKeys", "/etc/kubernetes/pki/ca.key", "kube-controller-manager");

        assertThat(PkiCheck.PKI
                        .guards(Scope.CONFIGURE)
                        .filter(guard -> guard.name().equals("AuthorityKeys"))
                        .findFirst()
                        .orElseThrow()
                        .blockers(cluster(
                                "cp-1",
                                facts -> facts.toBuilder().checks(List.of(key)).build())))
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why())
                        .isEqualTo("/etc/kubernetes/pki/ca.key is missing, and kube-controller-manager cannot restart"
                                + " without it"));
    }

    @Test
    void reportsFlagThatUpgradeReverts() {
        var flag = new FileDrift(FileDrift.Kind.changed, MANIFEST, "- --max-requests-inflight=777", "");

        assertThat(new KubeletGuards.FilesEditedByHand()
                        .warnings(cluster(
                                "cp-1",
                                facts -> facts.toBuilder()
                                        .record(new RecordFacts("1.33.4", List.of(flag)))
                                        .build())))
                .singleElement()
                .asString()
                .startsWith("cp-1: the upgrade reverts a manual change: ")
                .contains("--max-requests-inflight=777");
    }
}
