package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.pki.Credential;
import dev.kubeone.model.pki.RotationGoal;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.etcd.data.MemberData;
import dev.kubeone.steps.recover.Survivors;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** No plan takes more worker nodes out of service at once than {@code maxUnavailable}, or more than one control plane. */
class DisruptionBoundTest {

    private static final RunOptions ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    private static final String LEAVES = "DrainNode|ResetHost|ResetNode|RebootHost|UpgradeKubelet";
    private static final String RETURNS = "UncordonNode|RemoveNode";
    private static final KubeOneCluster OLD = cluster("1.34.4");

    @TempDir
    Path folder;

    private StepHarness harness;

    /** @param disrupted the number of worker nodes that the plan takes out of service */
    private record Case(Plan plan, int disrupted) {}

    private static KubeOneCluster cluster(String version) {
        return ExampleCluster.named("demo", version, 6).toBuilder()
                .upgrade(UpgradePolicy.DEFAULT.toBuilder().maxUnavailable("2").build())
                .build();
    }

    /** A new kind of run does not compile without a case here. */
    private List<Case> cases(RunKind kind) {
        var newer = cluster("1.35.4");
        return switch (kind) {
            case RESET, RESTORE -> throw new IllegalArgumentException(kind + " is exempt");
            case INSTALL, RECONCILE -> List.of(of(kind, withOldKubelets(), ALL, 6));
            case UPGRADE -> List.of(of(kind, newer, ALL, 6), of(kind, cluster("1.36.3"), ALL, 6));
            case APPLY ->
                List.of(
                        of(
                                kind,
                                ExampleCluster.replacing(OLD, name -> name.startsWith("w-")),
                                ReplaceHostsTest.REMOVE,
                                6),
                        of(kind, ExampleCluster.replacing(OLD, any -> true), ReplaceHostsTest.REMOVE, 6),
                        of(
                                kind,
                                ExampleCluster.replacing(newer, name -> name.matches("w-[1-3]")),
                                ReplaceHostsTest.REMOVE,
                                6),
                        of(kind, withPromotedWorkers(), ALL, 4),
                        of(kind, withOldKubelets(), ALL, 6));
            case PATCH -> List.of(of(kind, OLD, RunOptions.of(new RunKind.PatchOptions(true, false, 1)), 6));
            case REBOOT -> List.of(of(kind, OLD, RunOptions.of(new RunKind.RebootOptions(false, 1)), 6));
            case RENEW -> List.of(of(kind, OLD, RunOptions.of(new RunKind.RenewOptions(1)), 0));
            case ROTATE ->
                List.of(of(
                        kind,
                        OLD,
                        RunOptions.of(new RunKind.RotateOptions(Credential.CA, RotationGoal.DROP, true, true, 1)),
                        0));
            case ADOPT -> {
                OLD.hosts().forEach(host -> harness.fault(host.hostname(), "facts: {cluster.owner: \"\"}"));
                yield List.of(of(kind, OLD, RunOptions.NONE, 0));
            }
            case RECOVER -> {
                Stream.of("cp-2", "cp-3").forEach(host -> harness.fault(host, "unreachableUntil: " + Long.MAX_VALUE));
                var state =
                        new MemberData.State("c1", "1", false, 90, 0, Map.of("1", "cp-1", "2", "cp-2", "3", "cp-3"));
                var data =
                        new MemberData("cp-1", 0, "cp-1", "https://192.0.2.11:2380", Optional.of(state), "", List.of());
                var options = RunOptions.of(new RunKind.RecoverOptions("cp-1", 1));
                yield List.of(new Case(harness.plan(kind, OLD, options, new Survivors(List.of(data))), 0));
            }
        };
    }

    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.EXCLUDE,
            names = {"RESET", "RESTORE"})
    void everyPlanKeepsTheBoundAndHasGatesBetweenItsBatches(RunKind kind) {
        harness = new StepHarness(folder).after(OLD);
        harness.runAll(OLD, harness.plan(RunKind.INSTALL, OLD, ALL));

        for (var each : cases(kind)) {
            var plan = each.plan();
            assertThat(plan.blockers()).isEmpty();
            assertThat(plan.steps().map(PlannedStep::id)).isNotEmpty().doesNotHaveDuplicates();
            assertThat(plan.steps()
                            .filter(step -> step.name().matches(LEAVES) && isWorker(step.host()))
                            .map(PlannedStep::host)
                            .distinct())
                    .as(plan.action())
                    .hasSize(each.disrupted());
            assertThat(mostAtOnce(plan, DisruptionBoundTest::isWorker))
                    .as(plan.action())
                    .isLessThanOrEqualTo(2);
            assertThat(mostAtOnce(plan, host -> !isWorker(host)))
                    .as(plan.action())
                    .isLessThanOrEqualTo(1);
            assertGatesBetweenBatches(plan);
        }
    }

    /** Lanes run in parallel, so their peaks can coincide. A host that one stage leaves out of service counts in the next. */
    private static int mostAtOnce(Plan plan, Predicate<String> hosts) {
        var out = new HashSet<String>();
        var most = 0;
        for (var stage : plan.stages()) {
            var peak = out.size();
            for (var lane : stage.lanes()) {
                var before = out.size();
                var highest = before;
                for (var step : lane.steps()) {
                    if (step.name().matches(LEAVES) && hosts.test(step.host())) {
                        out.add(step.host());
                    } else if (step.name().matches(RETURNS)) {
                        out.remove(step.host());
                    }
                    highest = Math.max(highest, out.size());
                }
                peak += highest - before;
            }
            most = Math.max(most, peak);
        }
        return most;
    }

    /** The lanes of a stage are one batch. Within a lane, each drain is one. */
    private static void assertGatesBetweenBatches(Plan plan) {
        var unchecked = false;
        for (var stage : plan.stages()) {
            var before = unchecked;
            unchecked = false;
            for (var lane : stage.lanes()) {
                var drained = before;
                for (var step : lane.steps()) {
                    if (step.name().equals("DrainNode") && isWorker(step.host())) {
                        assertThat(drained)
                                .as("no gate before %s in: %s", step.id(), plan.action())
                                .isFalse();
                        drained = true;
                    } else if (step.name().equals("CheckWorkloads")) {
                        drained = false;
                    }
                }
                unchecked |= drained;
            }
        }
    }

    private static boolean isWorker(String host) {
        return host.startsWith("w-");
    }

    private Case of(RunKind kind, KubeOneCluster manifest, RunOptions options, int disrupted) {
        return new Case(harness.plan(kind, manifest, options), disrupted);
    }

    /** Kubelets of another release, installed by hand, are drift whose repair needs a drain. */
    private KubeOneCluster withOldKubelets() {
        harness.runAll(
                OLD,
                harness.plan(RunKind.UPGRADE, cluster("1.35.4"), ALL)
                        .steps()
                        .filter(step -> step.name().equals("UpgradeKubelet") && isWorker(step.host()))
                        .map(step -> CanceledUpgradeTest.byHand(step, "1.33.13"))
                        .toList());
        return OLD;
    }

    private static KubeOneCluster withPromotedWorkers() {
        var hosts = OLD.hosts();
        return OLD.withHosts(ControlPlane.of(hosts.subList(0, 7)), new StaticWorkers(hosts.subList(7, 9)));
    }
}
