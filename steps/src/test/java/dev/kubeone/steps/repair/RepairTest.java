package dev.kubeone.steps.repair;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ApiFacts;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.etcd.EtcdCluster;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Operations;
import dev.kubeone.steps.planner.Planner;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What an apply concludes from the facts of etcd, and above all when it must not remove a member. */
class RepairTest {
    private static final List<String> ALL = List.of("cp-1", "cp-2", "cp-3");

    private final ClusterView running = UpgradeExample.at("1.34.4").wanted();
    private final Map<String, HostFacts> hosts = new LinkedHashMap<>();
    private KubeOneCluster manifest = Example.manifest();
    private Set<DriftKind> fix = Set.of();
    private ApiFacts api = running.facts().api();

    @BeforeEach
    void healthy() {
        running.facts().hosts().forEach(host -> hosts.put(host.host(), host));
        ALL.forEach(
                host -> change(host, cluster -> cluster.toBuilder().caHash("ca").build()));
        ALL.forEach(host -> follows(host, "c1", ALL, ALL));
    }

    @Test
    void aHealthyClusterNeedsNoRepair() {
        assertThat(repairs(false)).isEmpty();
        assertThat(repairs(true)).isEmpty();
    }

    @Test
    void aReinstalledHostLosesItsMemberAndItsNodeBeforeItJoins() {
        without("cp-1");
        hosts.put("cp-1", Example.bare(manifest.leader(), Example.DEBIAN));

        assertThat(repairs(false))
                .containsExactly("cp-2/RemoveEtcdMember/a1", "cp-1/RemoveNode/cp-1", "cp-1/JoinControlPlane");
        assertThat(plan(RunKind.INSTALL, false).blockers())
                .anyMatch(blocker -> blocker.guard().equals("RepairFirst"));
    }

    @Test
    void thePlanOfARepairIsUnchanged() {
        without("cp-3");
        checks("cp-3", CheckFact.of("etcd.damage", "crc mismatch"));

        var plan = plan(RunKind.APPLY, false);

        var steps = plan.steps().map(step -> step.id() + ": " + step.reason() + "\n");
        Golden.check("plan-repair.txt", steps.collect(Collectors.joining()) + "whole plan " + plan.hash() + "\n");
    }

    @Test
    void aRunThatDeletesANodeEndsByWaitingForTheSystemWorkloads() {
        assertThat(plan(RunKind.APPLY, false).steps().map(PlannedStep::name)).doesNotContain("AwaitSystemWorkloads");
        without("cp-1");
        hosts.put("cp-1", Example.bare(manifest.leader(), Example.DEBIAN));

        assertThat(plan(RunKind.APPLY, false).steps().map(PlannedStep::name)).endsWith("AwaitSystemWorkloads");
    }

    @Test
    void anUnreachableHostKeepsItsMemberEvenWithRemoveHosts() {
        without("cp-3");
        unreachable("cp-3");

        assertThat(repairs(true)).isEmpty();
    }

    @Test
    void aStoppedOrSlowMemberIsKept() {
        without("cp-3");
        checks("cp-3", CheckFact.of("etcd.unknown", "etcd", "timed out"));

        assertThat(repairs(true)).isEmpty();
    }

    @Test
    void aMemberWithUnusableDataJoinsAgain() {
        without("cp-3");
        checks("cp-3", CheckFact.of("etcd.damage", "crc mismatch"));

        assertThat(repairs(false))
                .containsExactly(
                        "cp-1/RemoveEtcdMember/a3", "cp-3/ResetNode", "cp-3/RemoveNode/cp-3", "cp-3/JoinControlPlane");
    }

    @Test
    void aMemberThatExitsWithoutDataJoinsAgainWithoutADrain() {
        without("cp-1");
        emptied("cp-1");

        assertThat(repairs(false))
                .containsExactly(
                        "cp-2/RemoveEtcdMember/a1", "cp-1/ResetNode", "cp-1/RemoveNode/cp-1", "cp-1/JoinControlPlane");
        assertThat(plan(RunKind.APPLY, false).steps().map(PlannedStep::name)).doesNotContain("DrainNode");
    }

    @Test
    void theOnlyMemberWithoutDataNeedsItsDiskOrARestore() {
        api = ApiFacts.NONE.toBuilder().problem("connection refused").build();
        manifest = manifest.toBuilder()
                .controlPlane(ControlPlane.of(List.of(manifest.leader())))
                .build();
        hosts.keySet().removeAll(List.of("cp-2", "cp-3"));
        emptied("cp-1");

        assertThat(repairs(true)).isEmpty();
        assertThat(findings()).anyMatch(text -> text.matches("etcd cannot start on cp-1.*mount it.*restore latest"));
    }

    @Test
    void aMajorityWithoutDataNeedsItsDisksOrARecovery() {
        api = ApiFacts.NONE.toBuilder().problem("connection refused").build();
        checks("cp-1", CheckFact.of("etcd.status", "c1", "a1", "", "7", "1", "1", "100"));
        emptied("cp-2");
        emptied("cp-3");

        assertThat(repairs(true)).isEmpty();
        assertThat(findings())
                .anyMatch(
                        text -> text.matches("etcd cannot start on cp-2 and cp-3.*mount it.*etcd recover --from HOST"));
    }

    @Test
    void wrongVotersBlockChangesButNeitherAReportNorARestore() {
        add("cp-2", CheckFact.of("etcd.wrongVoters", "cp-3 has no vote"));
        assertThat(findings()).anyMatch(text -> text.matches(".*cp-3 has no vote.*backup create.*restore latest"));

        fix = Set.of(DriftKind.values());
        for (var kind : List.of(RunKind.APPLY, RunKind.RECONCILE, RunKind.INSTALL, RunKind.UPGRADE, RunKind.RENEW)) {
            assertThat(plan(kind, false).blockers())
                    .as(kind.name())
                    .anyMatch(blocker -> blocker.guard().equals("EtcdVoters"));
        }
        assertThat(Operations.of(RunKind.RESTORE).guards(view(false)))
                .noneMatch(guard -> guard.name().equals("EtcdVoters"));

        change("cp-1", cluster -> cluster.toBuilder().expired(true).build());
        assertThat(plan(RunKind.RECONCILE, false).blockers())
                .as("a restore needs valid certificates")
                .isEmpty();
    }

    /** etcd has recreated its directory and exited. The Node is still Ready. */
    private void emptied(String host) {
        checks(host, CheckFact.of("etcd.damage", "no write-ahead log"));
        change(host, cluster -> cluster.toBuilder().apiHealthy(false).build());
    }

    @Test
    void aReconcileOnlyReportsIt() {
        without("cp-3");
        checks("cp-3", CheckFact.of("etcd.damage", "crc mismatch"));

        var plan = plan(RunKind.RECONCILE, false);

        assertThat(plan.steps()).noneMatch(step -> step.name().equals("RemoveEtcdMember"));
        assertThat(plan.findings()).anyMatch(finding -> finding.id().equals("cp-3/repair"));
    }

    @Test
    void aCorruptAlarmReplacesOnlyTheMemberThatItNames() {
        ALL.forEach(
                host -> add(host, CheckFact.of("etcd.alarm", "CORRUPT"), CheckFact.of("etcd.corruptMembers", "a2")));

        assertThat(repairs(false))
                .containsExactly(
                        "cp-1/RemoveEtcdMember/a2", "cp-2/ResetNode", "cp-2/RemoveNode/cp-2", "cp-2/JoinControlPlane");
    }

    @Test
    void aFirstMemberThatFoundedANewClusterWithTheOldIdsJoinsAgain() {
        without("cp-1");
        follows("cp-1", "c1", List.of("cp-1"), List.of());

        assertThat(repairs(false)).startsWith("cp-2/RemoveEtcdMember/a1", "cp-1/ResetNode");
        assertThat(plan(RunKind.APPLY, false).steps().map(PlannedStep::name))
                .contains("JoinControlPlane")
                .doesNotContain("ApplyComponent");
        assertThat(plan(RunKind.RECONCILE, false).findings())
                .anyMatch(finding -> finding.what().contains("read from different etcd clusters"));
    }

    @Test
    void anEmptyNewClusterNeverReplacesTheMembersThatHaveTheData() {
        follows("cp-1", "c1", List.of("cp-1"), List.of());
        checks("cp-2");
        checks("cp-3");

        assertThat(repairs(true)).isEmpty();
        assertThat(findings()).anyMatch(text -> text.contains("it is unknown which is current"));
    }

    @Test
    void theRecoveredMemberPrevailsOverAMajorityThatReturns() {
        without("cp-1");
        follows("cp-1", "c1", List.of("cp-1"), List.of());
        add("cp-1", CheckFact.of("etcd.generation", "1798000000"));

        assertThat(repairs(false))
                .contains("cp-2/ResetNode", "cp-3/ResetNode", "cp-2/JoinControlPlane", "cp-3/JoinControlPlane")
                .noneMatch(id -> id.startsWith("cp-1/Reset") || id.contains("RemoveEtcdMember"));
    }

    @Test
    void aReturningMajorityNeverReplacesAStoppedRecoveredMember() {
        without("cp-1");
        checks("cp-1", CheckFact.of("etcd.generation", "1798000000"), member("cp-1"));

        assertThat(repairs(true)).isEmpty();
    }

    @Test
    void membersThatJoinedTheRecoveredOneContinueWithoutIt() {
        without("cp-1");
        checks(
                "cp-1",
                CheckFact.of("etcd.generation", "1798000000"),
                CheckFact.of("network.lostAddress", "192.0.2.99"));
        ALL.forEach(name -> add("cp-1", member(name)));

        assertThat(repairs(false)).startsWith("cp-2/RemoveEtcdMember/a1", "cp-1/ResetNode");
    }

    @Test
    void theLastMemberIsNeverReset() {
        ALL.forEach(host ->
                change(host, cluster -> cluster.toBuilder().etcdData(false).build()));

        assertThat(repairs(false)).isEmpty();
        assertThat(findings()).anyMatch(text -> text.contains("kubeone-client backup create"));
    }

    @Test
    void aNewHostReplacesALostOneOnlyWithRemoveHosts() {
        without("cp-3");
        var listed = new ArrayList<>(manifest.controlPlane().hosts());
        listed.set(2, Example.controlPlane("cp-3", "192.0.2.33"));
        manifest = manifest.toBuilder().controlPlane(ControlPlane.of(listed)).build();
        hosts.put("cp-3", Example.bare(listed.get(2), Example.DEBIAN));

        assertThat(plan(RunKind.APPLY, false).blockers())
                .anyMatch(blocker ->
                        blocker.guard().equals("LostMembers") && blocker.next().contains("--remove-hosts"));
        assertThat(repairs(true))
                .containsExactly("cp-1/RemoveEtcdMember/a3", "cp-3/RemoveNode/cp-3", "cp-3/JoinControlPlane");
    }

    @Test
    void aLostMemberIsRemovedBeforeAllControlPlanesAreReplaced() {
        without("cp-3");
        unreachable("cp-3");
        var added = Stream.of(4, 5, 6)
                .map(n -> Example.controlPlane("cp-" + n, "192.0.2.3" + n))
                .toList();
        added.forEach(host -> hosts.put(host.displayName(), Example.bare(host, Example.DEBIAN)));
        manifest = manifest.toBuilder().controlPlane(ControlPlane.of(added)).build();
        api = api.toBuilder()
                .nodes(api.nodes().stream()
                        .map(node -> node.name().startsWith("cp-")
                                ? node.toBuilder()
                                        .addresses(List.of(node.name().replace("cp-", "192.0.2.1")))
                                        .build()
                                : node)
                        .toList())
                .build();

        assertThat(repairs(true))
                .containsExactly(
                        "cp-1/RemoveEtcdMember/a3",
                        "cp-1/RemoveNode/cp-3",
                        "cp-4/JoinControlPlane",
                        "cp-5/JoinControlPlane",
                        "cp-1/RemoveNode",
                        "cp-6/JoinControlPlane",
                        "cp-2/RemoveNode");
    }

    @Test
    void theNodesOfMembersThatARecoveryDroppedNeedRemoveHosts() {
        follows("cp-1", "c1", List.of("cp-1"), List.of());
        manifest = manifest.toBuilder()
                .controlPlane(ControlPlane.of(List.of(manifest.leader())))
                .build();
        hosts.keySet().removeAll(List.of("cp-2", "cp-3"));

        assertThat(repairs(false)).isEmpty();
        assertThat(repairs(true)).containsExactly("cp-1/RemoveNode/cp-2", "cp-1/RemoveNode/cp-3");
    }

    @Test
    void aFullEtcdIsFreedBeforeAnyOtherStep() {
        ALL.forEach(host -> add(host, CheckFact.of("etcd.alarm", "NOSPACE")));

        assertThat(plan(RunKind.APPLY, false).steps().map(PlannedStep::name))
                .startsWith("CompactEtcd", "DefragmentEtcd", "DisarmEtcd", "CheckEtcdWrites");
        assertThat(plan(RunKind.RECONCILE, false).blockers())
                .anyMatch(blocker -> blocker.guard().equals("EtcdAlarm"));
    }

    @Test
    void aWorkingMemberIsNotRemovedWhileAnotherIsDown() {
        without("cp-3");
        checks("cp-3");
        change("cp-2", cluster -> cluster.toBuilder().etcdData(false).build());

        assertThat(plan(RunKind.APPLY, false).blockers())
                .anyMatch(blocker -> blocker.guard().equals("LostMembers"));
    }

    @Test
    void aMovedWorkerJoinsAgain() {
        checks("w-1", CheckFact.of("network.lostAddress", "192.0.2.99"));

        assertThat(repairs(false)).containsExactly("w-1/ResetNode", "w-1/RemoveNode/w-1", "w-1/JoinWorker");
    }

    @Test
    void lostQuorumIsReportedWithTheMembersAndTheOptions() {
        api = ApiFacts.NONE.toBuilder().problem("storage is (re)initializing").build();
        unreachable("cp-2");
        unreachable("cp-3");
        checks("cp-1", CheckFact.of("etcd.status", "c1", "a1", "", "7", "1", "1", "100"));
        ALL.forEach(name -> add("cp-1", member(name)));

        assertThat(findings())
                .anySatisfy(text -> assertThat(text)
                        .contains(
                                "etcd has lost quorum: 1 of 3 members is running (cp-1)",
                                "cp-2 or cp-3",
                                "etcd recover"))
                .noneMatch(text -> text.contains("initializing"));
    }

    @Test
    void slowMembersAreNotALostQuorum() {
        api = ApiFacts.NONE.toBuilder().problem("timed out").build();
        for (var host : ALL) {
            checks(host, CheckFact.of("etcd.unknown", "etcd", "timed out"));
            ALL.forEach(name -> add(host, member(name)));
        }

        assertThat(findings()).isNotEmpty().noneMatch(text -> text.contains("quorum"));
    }

    @Test
    void aMemberWhosePodIsNotReadyRunsOnlyIfItRespondsWithoutAnAlarm() {
        var stopped = "its etcd member is not running";
        api = api.toBuilder().etcdMembers(List.of("cp-1", "cp-2")).build();
        assertThat(findings()).as("just restarted").noneMatch(text -> text.contains(stopped));

        add("cp-3", CheckFact.of("etcd.alarm", "CORRUPT"));
        var view = view(false);
        assertThat(EtcdCluster.runsOn(view, view.controlPlanes().get(2)))
                .as("with an alarm")
                .isFalse();

        without("cp-3");
        checks("cp-3");
        assertThat(findings()).as("stopped").anyMatch(text -> text.contains(stopped));
    }

    /** The other two members continue without the host's. */
    private void without(String host) {
        var rest = ALL.stream().filter(name -> !name.equals(host)).toList();
        rest.forEach(name -> follows(name, "c1", ALL, rest));
    }

    private void follows(String host, String clusterId, List<String> members, List<String> up) {
        checks(host, CheckFact.of("etcd.status", clusterId, id(host), id(host), "7", "1", "1", "100"));
        members.forEach(name -> add(host, member(name)));
        up.forEach(name -> add(host, CheckFact.of("etcd.peers", id(name))));
    }

    private static String id(String host) {
        return host.replace("cp-", "a");
    }

    private static CheckFact member(String host) {
        return CheckFact.of(
                "etcd.members", id(host), host, host.replace("cp-", "https://192.0.2.1") + ":2380", "voter");
    }

    private void checks(String host, CheckFact... facts) {
        hosts.put(host, hosts.get(host).toBuilder().checks(List.of(facts)).build());
    }

    private void add(String host, CheckFact... facts) {
        checks(
                host,
                Stream.concat(hosts.get(host).checks().stream(), Stream.of(facts))
                        .toArray(CheckFact[]::new));
    }

    private void change(String host, UnaryOperator<ClusterState> change) {
        hosts.put(
                host, Example.with(hosts.get(host), change.apply(hosts.get(host).cluster())));
    }

    private void unreachable(String host) {
        hosts.put(
                host,
                HostFacts.unreachable(
                        host, new Failure(FailureKind.HOST_UNREACHABLE, "observe", host, "no route", "")));
    }

    private Plan plan(RunKind kind, boolean removeHosts) {
        return Planner.plan(kind, view(removeHosts));
    }

    private ClusterView view(boolean removeHosts) {
        var options = RunOptions.of(new RunKind.ApplyOptions(fix, removeHosts, false));
        return ClusterView.of(
                new DesiredCluster(manifest, Example.COMPONENTS, FileBundle.EMPTY, options),
                new ClusterFacts(List.copyOf(hosts.values()), api, FormerHosts.NONE),
                OsCatalog.shipped());
    }

    private List<String> repairs(boolean removeHosts) {
        var plan = plan(RunKind.APPLY, removeHosts);
        assertThat(plan.blockers()).isEmpty();
        return plan.steps()
                .filter(step -> step.name().matches("RemoveEtcdMember|ResetNode|RemoveNode|Join.*"))
                .map(PlannedStep::id)
                .toList();
    }

    private List<String> findings() {
        return plan(RunKind.APPLY, false).findings().stream()
                .map(finding -> finding.what() + " → " + finding.next())
                .toList();
    }
}
