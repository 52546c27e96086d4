package dev.kubeone.steps.operation.recover;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.InstalledCluster;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.etcd.data.MemberData.Led;
import dev.kubeone.steps.etcd.data.MemberData.State;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.recover.Survivors;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class RecoverPlanTest {

    private static final Map<String, String> THREE = Map.of("1", "cp-1", "2", "cp-2", "3", "cp-3");

    private static MemberData member(
            int number, long index, long generation, Map<String, String> voters, String... led) {
        return new MemberData(
                "cp-" + number,
                generation,
                "cp-" + number,
                "https://192.0.2.1" + number + ":2380",
                Optional.of(new State("c1", Integer.toString(number), false, index, 0, voters)),
                "",
                Stream.of(led).map(id -> new Led("c1", id)).toList());
    }

    /** Control planes that are not given are unreachable. */
    private static Plan plan(String from, MemberData... members) {
        var unreachable = Stream.of("cp-1", "cp-2", "cp-3")
                .filter(name ->
                        Stream.of(members).noneMatch(member -> member.host().equals(name)))
                .toList();
        var view =
                InstalledCluster.view(new RunKind.RecoverOptions(from, 5_000), unreachable, UnaryOperator.identity());
        return Planner.plan(RunKind.RECOVER, view.inspecting(new Survivors(List.of(members))));
    }

    private static List<String> hosts(Plan plan, String step) {
        return plan.steps()
                .filter(each -> each.name().equals(step))
                .map(PlannedStep::host)
                .toList();
    }

    @Test
    void expectsTheClusterIdAsEtcdPrintsIt() {
        assertThat(plan("", member(1, 90, 0, THREE)).steps())
                .anyMatch(step -> "193".equals(step.inputs().get("EXPECTED_CLUSTER_ID")));
    }

    @Test
    void choosesTheHighestIndexAndRetiresOthersOnlyAfterItsDataHasStarted() {
        var plan = plan("", member(1, 90, 0, THREE), member(2, 100, 0, THREE));

        assertThat(plan.steps().map(PlannedStep::id))
                .containsExactly(
                        "cp-1/PruneKeptData",
                        "cp-2/PruneKeptData",
                        "cp-2/StopControlPlane",
                        "cp-2/PrepareSurvivor",
                        "cp-1/RetireMember",
                        "cp-2/ReplaceEtcdData",
                        "cp-2/StartControlPlane",
                        "cp-2/RestartNodeAgents",
                        "w-1/RestartNodeAgents",
                        "cp-1/RecordCompletion",
                        "cp-2/RecordCompletion");
        assertThat(String.join("\n", plan.warnings()))
                .contains("cp-3 is unreachable", "may restore quorum without any loss");
    }

    @Test
    void refusesWhileMembersOnUnreachableHostsHaveQuorum() {
        assertThat(plan("cp-1", member(1, 90, 0, THREE, "2", "3")).blockers())
                .singleElement()
                .satisfies(blocker ->
                        assertThat(blocker.why()).isEqualTo("etcd has quorum: a leader is known to cp-2, cp-3"));
    }

    @Test
    void doesNotChooseWhileAMemberIsUnknown() {
        var unknown = MemberData.unknown("cp-2", "timed out");

        assertThat(plan("", member(1, 90, 0, THREE), unknown).blockers())
                .extracting(Blocker::why)
                .containsExactly("could not check the etcd data on cp-2 (timed out)");
        assertThat(hosts(plan("cp-1", member(1, 90, 0, THREE), unknown), "PrepareSurvivor"))
                .containsExactly("cp-1");
        assertThat(plan("cp-2", member(1, 90, 0, THREE), unknown).blockers()).hasSize(1);
    }

    @Test
    void anEmptyClusterThatAWipedMemberFoundedIsNeitherAQuorumNorChosen() {
        var wiped = member(1, 500, 0, Map.of("1", "cp-1"), "1");
        var survivor = member(2, 100, 0, THREE, "1");

        assertThat(plan("", wiped, survivor).blockers())
                .singleElement()
                .satisfies(blocker -> assertThat(blocker.why()).contains("different etcd clusters"));
        assertThat(hosts(plan("cp-2", wiped, survivor), "RetireMember")).containsExactly("cp-1");
    }

    @Test
    void membersFromBeforeARecoveryLoseDespiteTheirIndexAndQuorum() {
        var plan = plan(
                "",
                member(1, 100, 4, Map.of("1", "cp-1")),
                member(2, 900, 0, THREE, "2", "3"),
                member(3, 900, 0, THREE, "2", "3"));

        assertThat(hosts(plan, "PrepareSurvivor")).containsExactly("cp-1");
        assertThat(hosts(plan, "RetireMember")).containsExactly("cp-2", "cp-3");
    }

    @Test
    void aMemberThatJoinedAfterARecoveryCanWinAndGetsAHigherGeneration() {
        var plan = plan("", member(1, 100, 40, THREE), member(2, 101, 0, THREE));

        assertThat(plan.steps().filter(step -> step.name().equals("ReplaceEtcdData")))
                .singleElement()
                .satisfies(step ->
                        assertThat(step.inputs()).containsEntry("NODE", "cp-2").containsEntry("GENERATION", "41"));
    }

    @Test
    void refusesALearnerAnUnknownHostAndNoSurvivor() {
        assertThat(plan("", member(3, 100, 0, Map.of("1", "cp-1"))).blockers())
                .extracting(Blocker::guard)
                .containsExactly("SurvivorKnown");
        assertThat(plan("w-1", member(1, 100, 0, THREE)).blockers().get(0).next())
                .contains("--from: cp-1");
        assertThat(plan("").blockers().get(0).next()).contains("restore a backup");
    }
}
