package dev.kubeone.steps.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.Taint;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.kubernetes.ManagedTaints;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests how an apply handles Node objects that operators or controllers have modified. */
class NodesThatPeopleTouchedTest {
    private static final Taint DISK = new Taint("maintenance", "disk", "NoSchedule");
    private static final Taint CILIUM = new Taint("node.cilium.io/agent-not-ready", "", "NoExecute");
    private static final Taint OURS = new Taint("example.com/dedicated", "database", "NoSchedule");
    private static final Taint CONTROL_PLANE = new Taint("node-role.kubernetes.io/control-plane", "", "NoSchedule");

    private final ManagedTaints own =
            new ManagedTaints(Map.of(ManagedTaints.ANNOTATION, ManagedTaints.record(List.of(OURS))));

    @Test
    void taintsOfPeopleAndControllersStay() {
        assertThat(new ManagedTaints(Map.of()).merged(List.of(DISK, CILIUM), List.of()))
                .containsExactly(DISK, CILIUM);
        assertThat(setNodeMetadata(
                        node -> node.toBuilder().taints(List.of(DISK, CILIUM)).build()))
                .isEmpty();
    }

    @Test
    void removesTaintDroppedFromManifest() {
        assertThat(own.merged(List.of(DISK, OURS), List.of())).containsExactly(DISK);
        assertThat(own.merged(List.of(CONTROL_PLANE), List.of())).isEmpty();
        assertThat(setNodeMetadata(node -> node.toBuilder()
                        .taints(List.of(DISK, OURS))
                        .annotations(Map.of(ManagedTaints.ANNOTATION, ManagedTaints.record(List.of(OURS))))
                        .build()))
                .contains("taint example.com/dedicated:NoSchedule should not be there")
                .doesNotContain("maintenance");
    }

    @Test
    void restoresChangedTaintValue() {
        var changed = new Taint(OURS.key(), "web", OURS.effect());
        assertThat(own.merged(List.of(changed, DISK), List.of(OURS))).containsExactly(OURS, DISK);
    }

    @Test
    void aDeletedNodeIsRegisteredAgainAndGetsItsRoleBack() {
        var view = UpgradeExample.at("1.34.4").deletedNode("cp-2").wanted().fixingAll();

        var plan = Planner.plan(RunKind.APPLY, view);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.steps().filter(step -> step.host().equals("cp-2")).map(PlannedStep::id))
                .containsSubsequence("cp-2/RegisterNode", "cp-2/SetNodeMetadata");
        var metadata = plan.steps()
                .filter(step -> step.id().equals("cp-2/SetNodeMetadata"))
                .findFirst()
                .orElseThrow();
        assertThat(metadata.reason()).isEqualTo("the node is registered again");
        assertThat(metadata.inputs().get("LABELS"))
                .contains("node-role.kubernetes.io/control-plane")
                .contains("node.kubernetes.io/exclude-from-external-load-balancers");
        assertThat(plan.findings()).noneMatch(finding -> finding.sentence().contains("etcd member"));
    }

    @Test
    void aControlPlaneWithoutItsRoleGetsItBack() {
        var view = UpgradeExample.at("1.34.4").wanted();
        var lost =
                host(view, "cp-1", node -> node.toBuilder().controlPlane(false).build());

        assertThat(new SetNodeMetadata().needed(view, lost))
                .hasValueSatisfying(step ->
                        assertThat(step.reason()).contains("label node-role.kubernetes.io/control-plane is missing"));
    }

    @Test
    void aRenamedHostIsNotRegisteredUnderAnotherName() {
        var seen = UpgradeExample.at("1.34.4").deletedNode("w-1").wanted();
        var hosts = seen.facts().hosts().stream()
                .map(facts -> facts.host().equals("w-1") ? renamed(facts) : facts)
                .toList();
        var view = seen.seeing(new ClusterFacts(hosts, seen.facts().api(), FormerHosts.NONE));

        var plan = Planner.plan(RunKind.APPLY, view);

        assertThat(plan.steps().map(PlannedStep::id)).doesNotContain("w-1/RegisterNode");
        assertThat(plan.warnings())
                .anySatisfy(warning -> assertThat(warning)
                        .startsWith("w-1: the host was renamed to web-7 but its node is w-1")
                        .contains("hostnamectl set-hostname w-1"));
    }

    @Test
    void reportsChangedHostAddress() {
        var seen = UpgradeExample.at("1.34.4").wanted();
        var api = seen.facts().api();
        var nodes = api.nodes().stream()
                .map(node -> node.name().equals("w-1") ? at("198.51.100.7", node) : node)
                .toList();
        var facts = new ClusterFacts(
                seen.facts().hosts(), api.toBuilder().nodes(nodes).build(), FormerHosts.NONE);

        assertThat(new IdentityGuards.MovedNodes().warnings(seen)).isEmpty();
        assertThat(Planner.plan(RunKind.APPLY, seen.seeing(facts)).warnings())
                .anySatisfy(warning -> assertThat(warning)
                        .startsWith("w-1: its node has the address 198.51.100.7, but the manifest specifies ")
                        .contains("kubeone-client apply to rejoin it"));
    }

    @Test
    void reinstalledHostIsNotNew() {
        var seen = UpgradeExample.at("1.34.4").wanted();
        var hosts = seen.hosts().stream()
                .map(host -> host.name().equals("w-1") ? Example.bare(host.config(), Example.DEBIAN) : host.facts())
                .toList();
        var address = host(seen, "w-1", node -> node).config().privateAddress();
        var api = seen.facts().api();
        var nodes = api.nodes().stream()
                .map(node -> node.name().equals("w-1") ? at(address, node) : node)
                .toList();
        var view =
                seen.seeing(new ClusterFacts(hosts, api.toBuilder().nodes(nodes).build(), FormerHosts.NONE));

        assertThat(Planner.plan(RunKind.RECONCILE, view).findings())
                .filteredOn(finding -> finding.host().equals("w-1"))
                .extracting(Finding::sentence)
                .containsExactly("w-1: the host has lost its installation, but the cluster still has its node w-1");
        assertThat(new IdentityGuards.MovedNodes().warnings(view)).isEmpty();
    }

    private static NodeFacts at(String address, NodeFacts node) {
        return new NodeFacts(
                node.name(),
                node.ready(),
                node.controlPlane(),
                node.schedulable(),
                node.kubeletVersion(),
                List.of(address, node.name()),
                node.labels(),
                node.annotations(),
                node.taints(),
                node.problem());
    }

    private static HostFacts renamed(HostFacts facts) {
        var cluster =
                facts.cluster().toBuilder().nodeName("w-1").registersAs("web-7").build();
        return facts.toBuilder().cluster(cluster).build();
    }

    /** Returns the reason for updating the worker's Node, or "" if it is up to date. */
    private static String setNodeMetadata(UnaryOperator<NodeFacts> touched) {
        var view = UpgradeExample.at("1.34.4").wanted();
        var worker = host(view, "w-1", touched);
        var config = withoutLabels(worker.config());
        return new SetNodeMetadata()
                .needed(
                        view,
                        new HostView(
                                config,
                                worker.facts(),
                                worker.role(),
                                worker.family(),
                                worker.defaultNodeName(),
                                worker.node()))
                .map(PlannedStep::reason)
                .orElse("");
    }

    private static HostConfig withoutLabels(HostConfig config) {
        return config.toBuilder().labels(Map.of()).build();
    }

    private static HostView host(ClusterView view, String name, UnaryOperator<NodeFacts> touched) {
        var host = view.hosts().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
        return new HostView(
                host.config(),
                host.facts(),
                host.role(),
                host.family(),
                host.defaultNodeName(),
                touched.apply(host.node()));
    }
}
