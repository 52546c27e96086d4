package dev.kubeone.steps.operation.reset;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.facts.HostFacts.ClusterState;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.Golden;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class ResetSequenceTest {
    private static final String VERSION = "1.34.4";

    @Test
    void planOfAWholeCluster() {
        Golden.check("plan-reset.txt", text(whole().wanted()));
    }

    @Test
    void planWithADeadControlPlaneAndADeadWorker() {
        Golden.check(
                "plan-reset-dead-hosts.txt",
                text(whole().silent("cp-2").silent("w-1").wanted()));
    }

    @Test
    void removesEtcdMembersWithQuorumAndOnlyResetsLast() {
        assertThat(etcd(whole().wanted()))
                .containsExactly(Map.entry("cp-3", "remove"), Map.entry("cp-2", "remove"), Map.entry("cp-1", "leave"));
    }

    @Test
    void skipsMemberRemovalThatWouldLoseQuorum() {
        assertThat(etcd(whole().silent("cp-2").wanted()))
                .containsExactly(Map.entry("cp-3", "leave"), Map.entry("cp-1", "leave"), Map.entry("cp-2", "leave"));
    }

    @Test
    void skipsApiStepsWithoutApi() {
        var all = steps(whole().withoutApi().wanted());
        var steps = all.subList(1, all.size());

        assertThat(all.get(0).name()).as("etcd still responds").isEqualTo("TakeBackup");
        assertThat(all.get(0).policy().skippable()).isTrue();

        assertThat(steps).extracting(PlannedStep::name).containsOnly("ResetHost");
        assertThat(steps).extracting(step -> step.inputs().get("ETCD_MEMBER")).containsOnly("leave");
        assertThat(steps).hasSize(4);
    }

    @Test
    void drainsGracefullyWithoutAwaitingRescheduling() {
        assertThat(steps(whole().wanted()))
                .filteredOn(step -> step.name().equals("DrainNode"))
                .singleElement()
                .satisfies(step -> assertThat(step.inputs())
                        .containsEntry("THEN", "force")
                        .containsEntry("FORCED_BY", "start-reset")
                        .containsEntry("NODE", "w-1"));
    }

    @Test
    void awaitsNoWorkloadsBetweenDrains() {
        assertThat(steps(whole().secondWorker(VERSION).wanted()))
                .extracting(PlannedStep::id)
                .contains("w-1/DrainNode", "w-2/DrainNode")
                .noneMatch(id -> id.contains("Check"));
    }

    @Test
    void resetsPartialInstalls() {
        var begun = ClusterState.NONE.toBuilder().owner("demo").build();
        var facts = Example.facts(
                Example.manifest(), host -> host.host().equals("cp-1") ? Example.with(host, begun) : host);

        assertThat(steps(Example.wanted(Example.manifest(), facts)))
                .singleElement()
                .satisfies(step -> assertThat(step.id()).isEqualTo("cp-1/ResetHost"))
                .satisfies(step -> assertThat(step.reason()).isEqualTo("the host was prepared for the cluster"));
    }

    @Test
    void onBareHostsThereIsNothingToDo() {
        assertThat(plan(Example.bareCluster()).nothingToDo()).isTrue();
    }

    @Test
    void binariesTriggerResetOnlyIfRemoved() {
        var facts = Example.facts(Example.manifest(), ResetSequenceTest::withPrograms);
        var keep = Example.wanted(Example.manifest(), facts);
        var remove = ClusterView.of(
                DesiredCluster.of(Example.manifest(), Example.COMPONENTS)
                        .with(RunOptions.of(new RunKind.ResetOptions(true, false, false, false))),
                facts,
                OsCatalog.shipped());

        assertThat(plan(keep).nothingToDo()).isTrue();
        assertThat(steps(remove))
                .hasSize(4)
                .allSatisfy(step -> assertThat(step.inputs()).containsEntry("BINARIES", "remove"));
    }

    @Test
    void deadHostsAndAMissingApiStopNothing() {
        var plan = plan(whole().silent("cp-1")
                .silent("cp-2")
                .silent("cp-3")
                .withoutApi()
                .wanted());

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.nothingToDo()).isFalse();
    }

    @Test
    void aHostOfAnotherClusterIsNeverTouched() {
        var others = ClusterState.NONE.toBuilder()
                .adminConf(true)
                .kubeletConf(true)
                .etcdData(true)
                .owner("other")
                .complete(true)
                .apiHealthy(true)
                .build();
        var facts = Example.facts(
                Example.manifest(), host -> host.host().equals("w-1") ? Example.with(host, others) : host);

        var plan = plan(Example.wanted(Example.manifest(), facts));

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why()).isEqualTo("the host belongs to cluster other"));
    }

    private static UpgradeExample whole() {
        return UpgradeExample.at(VERSION);
    }

    private static HostFacts withPrograms(HostFacts bare) {
        var software =
                new HostFacts.Software("2.2.1", VERSION, VERSION, VERSION, true, List.of(), List.of(), List.of());
        return bare.toBuilder().software(software).build();
    }

    private static Plan plan(ClusterView view) {
        return Planner.plan(RunKind.RESET, view);
    }

    private static List<PlannedStep> steps(ClusterView view) {
        return plan(view).steps().toList();
    }

    /** Returns the host and ETCD_MEMBER input of each control plane step, in plan order. */
    private static List<Map.Entry<String, String>> etcd(ClusterView view) {
        return steps(view).stream()
                .filter(step -> step.host().startsWith("cp-"))
                .map(step -> Map.entry(step.host(), step.inputs().get("ETCD_MEMBER")))
                .toList();
    }

    private static String text(ClusterView view) {
        var text = new StringBuilder();
        plan(view).stages().forEach(stage -> {
            text.append(stage.title()).append('\n');
            stage.lanes().forEach(lane -> {
                text.append("  ").append(lane.title()).append('\n');
                lane.steps()
                        .forEach(step -> text.append("    ")
                                .append(step.id())
                                .append(": ")
                                .append(step.reason())
                                .append("\n      ")
                                .append(new TreeMap<>(step.inputs()))
                                .append('\n'));
            });
        });
        return text.toString();
    }
}
