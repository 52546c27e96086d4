package dev.kubeone.steps.sequence;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.ApiFacts.NodeFacts;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.SafetyFacts;
import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Finding;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.operation.Outline;
import dev.kubeone.steps.operation.apply.ApplyOperation;
import dev.kubeone.steps.operation.reconcile.ReconcileOperation;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests host removal after cp-3 and w-1 are removed from the manifest of the example cluster. */
class LeavingHostsTest {
    private static final List<String> ETCD = List.of("cp-1", "cp-2", "cp-3");
    private static final KubeOneCluster FEWER = Example.manifest()
            .withHosts(
                    ControlPlane.of(Example.manifest().controlPlane().hosts().subList(0, 2)),
                    new StaticWorkers(List.of()));

    @Test
    void removesControlPlanesFirstAndHasGatesAfterEachHost() {
        var outline = outline(FEWER, facts(UpgradeExample.at("1.34.4"), ETCD));

        assertThat(leaving(outline))
                .containsExactly(
                        "cp-3/DrainNode",
                        "cp-3/ResetHost",
                        "cp-3/RemoveNode",
                        "cp-1/CheckControlPlane/cp-3",
                        "cluster/CheckWorkloads/cp-3",
                        "w-1/DrainNode",
                        "w-1/ResetHost",
                        "w-1/RemoveNode");
        assertThat(step(outline, "cluster/CheckWorkloads/removal-1").gate()).isTrue();
        assertThat(step(outline, "cp-3/ResetHost").inputs()).containsEntry("ETCD_MEMBER", "remove");
        assertThat(step(outline, "w-1/ResetHost").inputs()).containsEntry("ETCD_MEMBER", "leave");
        assertThat(step(outline, "cp-1/CheckControlPlane/cp-3").inputs()).containsEntry("MEMBERS", "2");
        assertThat(unknown(outline)).isEmpty();
    }

    @Test
    void aControlPlaneLeavesInTheRunThatJoinsItsReplacement() {
        var staying = FEWER.controlPlane().hosts();
        var added = staying.get(1).at("cp-4", "192.0.2.99", "192.0.2.99");
        var manifest = FEWER.withHosts(
                ControlPlane.of(List.of(staying.get(0), staying.get(1), added)), new StaticWorkers(List.of()));
        var seen = facts(UpgradeExample.at("1.34.4"), ETCD);
        var hosts = Stream.concat(seen.hosts().stream(), Stream.of(Example.bare(added, Example.DEBIAN)))
                .toList();
        var asked = DesiredCluster.of(manifest, Example.COMPONENTS)
                .with(RunOptions.of(new RunKind.ApplyOptions(Set.of(), true, false)));

        var outline = new ApplyOperation()
                .outline(ClusterView.of(
                        asked, new ClusterFacts(hosts, seen.api(), FormerHosts.NONE), OsCatalog.shipped()));

        assertThat(steps(outline)).map(PlannedStep::id).containsSubsequence("cp-4/JoinControlPlane", "cp-3/ResetHost");
        assertThat(step(outline, "cp-1/CheckControlPlane/cp-3").inputs()).containsEntry("MEMBERS", "3");
    }

    @Test
    void theGatesDoNotWaitForAWorkloadThatLosesItsLocalVolume() {
        var seen = facts(UpgradeExample.at("1.34.4"), ETCD);
        var volumes = new SafetyFacts.Contents(
                List.of(), Map.of("w-1", List.of("shop/data-db-0 of StatefulSet db", "shop/unused")), List.of(), "");
        var safety = new SafetyFacts(
                List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), List.of(), "", Map.of(), volumes);

        var outline = outline(FEWER, seen.with(seen.hosts(), seen.api().with(safety)));

        assertThat(step(outline, "cluster/CheckWorkloads/removal-1").inputs())
                .containsEntry("EXCEPT", "StatefulSet shop/db");
    }

    @Test
    void keptByDefault() {
        var view = ClusterView.of(
                DesiredCluster.of(FEWER, Example.COMPONENTS),
                facts(UpgradeExample.at("1.34.4"), ETCD),
                OsCatalog.shipped());
        var outline = new ReconcileOperation().outline(view);

        assertThat(leaving(outline)).isEmpty();
        assertThat(unknown(outline))
                .containsExactly(
                        "node cp-3 matches no host in the manifest", "node w-1 matches no host in the manifest");
    }

    @Test
    void noControlPlaneLeavesWhileAnEtcdMemberDoesNotRun() {
        var outline = outline(FEWER, facts(UpgradeExample.at("1.34.4"), List.of("cp-1", "cp-3")));

        assertThat(leaving(outline)).contains("w-1/ResetHost").doesNotContain("cp-3/ResetHost");
        assertThat(unknown(outline))
                .containsExactly(
                        "node cp-3 matches no host in the manifest and is kept because no etcd member can be removed while the member on cp-2 is not running");
    }

    @Test
    void theHostThatTheApiIsReachedThroughStays() {
        var through = FEWER.toBuilder()
                .apiEndpoint(new ApiEndpoint("192.0.2.13", 6443, List.of(), "", null, null))
                .build();

        assertThat(unknown(outline(through, facts(UpgradeExample.at("1.34.4"), ETCD))))
                .containsExactly(
                        "node cp-3 matches no host in the manifest and is kept because the API endpoint uses its address 192.0.2.13");
    }

    @Test
    void keepsUnreachableHost() {
        assertThat(unknown(outline(FEWER, facts(UpgradeExample.at("1.34.4").silent("w-1"), ETCD))))
                .containsExactly(
                        "node w-1 matches no host in the manifest and is kept because the host is unreachable: no route to host");
    }

    @Test
    void keepsHostWhoseAddressAnotherClusterReuses() {
        var seen = facts(UpgradeExample.at("1.34.4"), ETCD);
        var hosts = seen.hosts().stream()
                .map(host -> host.host().equals("w-1") ? ofAnotherCluster(host) : host)
                .toList();

        var outline = outline(FEWER, new ClusterFacts(hosts, seen.api(), FormerHosts.NONE));

        assertThat(leaving(outline)).contains("cp-3/ResetHost").doesNotContain("w-1/ResetHost");
        assertThat(unknown(outline))
                .containsExactly(
                        "node w-1 matches no host in the manifest and is kept because the host at 192.0.2.14 is not marked as part of this cluster");
    }

    private static HostFacts ofAnotherCluster(HostFacts host) {
        var theirs = host.cluster().toBuilder()
                .owner("theirs")
                .nodeName("their-node")
                .build();
        return host.toBuilder().cluster(theirs).build();
    }

    @Test
    void removesNothingIfNodeMayBeUnreachableHost() {
        var cp2 = FEWER.controlPlane().hosts().get(1);
        var nameless = FEWER.withHosts(
                ControlPlane.of(List.of(FEWER.controlPlane().hosts().get(0), cp2.at("", "192.0.2.99", ""))),
                new StaticWorkers(List.of()));

        var outline = outline(nameless, facts(UpgradeExample.at("1.34.4"), ETCD));

        assertThat(leaving(outline)).isEmpty();
        assertThat(unknown(outline)).hasSize(3).allMatch(what -> what.contains("192.0.2.99 is unreachable"));
    }

    private static Outline outline(KubeOneCluster manifest, ClusterFacts facts) {
        var asked = DesiredCluster.of(manifest, Example.COMPONENTS)
                .with(RunOptions.of(new RunKind.ApplyOptions(Set.of(), true, false)));
        return new ApplyOperation().outline(ClusterView.of(asked, facts, OsCatalog.shipped()));
    }

    /** Returns the example's facts with node addresses filled in. */
    private static ClusterFacts facts(UpgradeExample example, List<String> etcd) {
        var whole = example.wanted().facts();
        var nodes =
                whole.api().nodes().stream().map(LeavingHostsTest::atItsAddress).toList();
        return new ClusterFacts(
                whole.hosts(),
                ApiFacts.NONE.toBuilder()
                        .reachable(true)
                        .version("1.34.4")
                        .nodes(nodes)
                        .etcdMembers(etcd)
                        .build(),
                FormerHosts.NONE);
    }

    private static NodeFacts atItsAddress(NodeFacts node) {
        var address = Example.manifest().hosts().stream()
                .filter(host -> host.displayName().equals(node.name()))
                .map(HostConfig::publicAddress)
                .toList();
        return node.toBuilder().addresses(address).build();
    }

    private static PlannedStep step(Outline outline, String id) {
        return steps(outline).stream()
                .filter(step -> step.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    /** Returns only the part of the outline that removes hosts, ignoring other drift. */
    private static List<String> leaving(Outline outline) {
        return outline.stages().stream()
                .filter(stage -> stage.title().startsWith("Remove "))
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .map(PlannedStep::id)
                .toList();
    }

    private static List<PlannedStep> steps(Outline outline) {
        return outline.stages().stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .toList();
    }

    private static List<String> unknown(Outline outline) {
        return outline.findings().stream()
                .filter(finding -> finding.id().contains("/unknown/"))
                .map(Finding::what)
                .toList();
    }
}
