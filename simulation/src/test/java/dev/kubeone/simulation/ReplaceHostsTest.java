package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.manifest.ApiEndpoint;
import dev.kubeone.model.manifest.ControlPlane;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.StaticWorkers;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.Stage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** {@code apply --remove-hosts} replaces any set of hosts. */
class ReplaceHostsTest {

    private static final RunOptions APPLY = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));
    static final RunOptions REMOVE = APPLY.and(new RunKind.ApplyOptions(APPLY.fix(), true, false));
    private static final KubeOneCluster OLD = ExampleCluster.named("demo", "1.34.4", 2);
    private static final KubeOneCluster NEW = ExampleCluster.replacing(OLD, any -> true);
    static final ApiEndpoint VIRTUAL_IP = new ApiEndpoint("192.0.2.100", 8443, List.of(), "192.0.2.100", null, null);
    private static final String UNREACHABLE = "unreachableUntil: " + Long.MAX_VALUE;

    @TempDir
    Path folder;

    /** A cancellation waits for the running steps, so it takes effect between any two steps. */
    @ParameterizedTest
    @CsvSource({"3, 2", "1, 0"})
    void theSameCommandFinishesAReplacementThatWasCanceledAfterAnyStep(int controlPlanes, int workers)
            throws IOException {
        var old = sized(controlPlanes, workers);
        var manifest = ExampleCluster.replacing(old, any -> true);
        var harness = installed(old);
        var steps = harness.plan(RunKind.APPLY, manifest, REMOVE).steps().toList();
        assertThat(steps).filteredOn(step -> step.name().equals("ResetHost")).hasSize(controlPlanes + workers);

        for (var done = 0; done < steps.size(); done++) {
            harness.runAll(manifest, List.of(steps.get(done)));
            if (!CancelPoints.include(done + 1, steps.size())) {
                continue;
            }
            var canceled = harness.copy(folder.resolve("canceled-" + done));
            assertFinishes(
                    canceled,
                    manifest,
                    controlPlanes,
                    controlPlanes + 1,
                    "after " + steps.get(done).id());
        }
    }

    @ParameterizedTest
    @CsvSource({"cp-1", "cp-[12]", "cp-.", "w-.", "cp-3|w-1"})
    void anySetOfHostsIsReplaced(String which) {
        var manifest = ExampleCluster.replacing(OLD, name -> name.matches(which));

        assertFinishes(installed(OLD), manifest, 3, 4, which);
    }

    @ParameterizedTest
    @CsvSource({"1, 3, 1, 4", "3, 1, 1, 4"})
    void theNumberOfControlPlanesCanChangeInTheSameRun(int from, int to, int fewest, int most) {
        assertFinishes(
                installed(sized(from, 1)), ExampleCluster.replacing(sized(to, 1), any -> true), fewest, most, "");
    }

    @Test
    void newHostsJoinAndPassTheirChecksBeforeAnyPodIsEvicted() {
        var plan = installed(OLD).plan(RunKind.APPLY, NEW, REMOVE);

        var ids = plan.steps().map(PlannedStep::id).toList();
        assertThat(ids.get(0)).isEqualTo("cluster/TakeBackup");
        assertThat(ids.stream().takeWhile(id -> !id.endsWith("/DrainNode")))
                .contains("new-w-1/CheckPodNetwork", "new-w-2/CheckPodNetwork", "new-cp-1/CheckPodNetwork")
                .containsAll(OLD.hosts().stream()
                        .map(host -> host.hostname() + "/CordonNode")
                        .toList());
        assertThat(plan.stages())
                .filteredOn(stage -> stage.part().disturbs())
                .extracting(Stage::title)
                .containsExactly(
                        "Add control plane new-cp-1 (then 4 etcd members)",
                        "Remove control plane cp-1 (then 3 etcd members)",
                        "Add control plane new-cp-2 (then 4 etcd members)",
                        "Remove control plane cp-2 (then 3 etcd members)",
                        "Add control plane new-cp-3 (then 4 etcd members)",
                        "Remove control plane cp-3 (then 3 etcd members)",
                        "Remove workers, batch 1 of 2",
                        "Remove workers, batch 2 of 2");
    }

    @Test
    void hostsThatACanceledRunHasJoinedAreCheckedBeforeAnyPodIsEvicted() throws IOException {
        var harness = installed(OLD);
        harness.runAll(
                NEW,
                harness.plan(RunKind.APPLY, NEW, REMOVE)
                        .steps()
                        .takeWhile(step -> !step.gate())
                        .toList());

        var plan = harness.copy(folder.resolve("canceled")).plan(RunKind.APPLY, NEW, REMOVE);

        assertThat(plan.steps().map(PlannedStep::id).takeWhile(id -> !id.endsWith("/DrainNode")))
                .contains("new-w-1/CheckPodNetwork", "new-w-2/CheckPodNetwork")
                .doesNotContain("new-w-1/JoinWorker", "new-w-2/JoinWorker");
    }

    @Test
    void haproxyServesOldAndNewControlPlanesUntilTheOldOnesAreGone() {
        var old = OLD.toBuilder().apiEndpoint(VIRTUAL_IP).build();
        var manifest = ExampleCluster.replacing(old, any -> true);
        var harness = installed(old);

        var configs = harness.plan(RunKind.APPLY, manifest, REMOVE)
                .steps()
                .filter(step -> step.name().equals("ConfigureBalancer"))
                .collect(Collectors.toMap(PlannedStep::id, step -> step.inputs().get("HAPROXY_CONFIG")));

        assertThat(configs.get("cp-3/ConfigureBalancer")).contains("192.0.2.11", "198.51.100.11");
        assertThat(configs.get("new-cp-3/ConfigureBalancer")).contains("192.0.2.11", "198.51.100.11");
        assertThat(configs.get("new-cp-3/ConfigureBalancer/again"))
                .contains("198.51.100.11")
                .doesNotContain("192.0.2.11");
        assertFinishes(harness, manifest, 3, 4, "");
    }

    @Test
    void firewallsAllowOldAndNewHostsUntilTheOldOnesAreGone() {
        var harness = installed(OLD);
        Stream.of("cp-1", "new-w-1").forEach(host -> harness.fault(host, "facts: {check.firewall: \"active\\tufw\"}"));

        var rules = harness.plan(RunKind.APPLY, NEW, REMOVE)
                .steps()
                .filter(step ->
                        !step.inputs().getOrDefault("FIREWALL_RULES", "").isEmpty())
                .collect(Collectors.toMap(PlannedStep::id, step -> step.inputs().get("FIREWALL_RULES")));

        assertThat(rules).containsOnlyKeys("cp-1/ConfigureFirewall", "new-w-1/PrepareOs", "new-w-1/ConfigureFirewall");
        assertThat(rules.get("cp-1/ConfigureFirewall")).contains("192.0.2.14", "198.51.100.14");
        assertThat(rules.get("new-w-1/PrepareOs")).contains("192.0.2.11", "198.51.100.11");
        assertThat(rules.get("new-w-1/ConfigureFirewall"))
                .contains("198.51.100.11")
                .doesNotContain("192.0.2.");
    }

    @Test
    void aNodeWhoseRemovalIsSkippedKeepsItsFirewallRules() {
        var harness = installed(OLD);
        harness.fault("cp-1", "facts: {check.firewall: \"active\\tufw\"}");
        var manifest =
                OLD.toBuilder().staticWorkers(new StaticWorkers(List.of())).build();

        harness.runAll(
                manifest,
                harness.plan(RunKind.APPLY, manifest, REMOVE)
                        .steps()
                        .filter(step -> !step.host().equals("w-2"))
                        .toList());

        assertThat(harness.variable("cp-1", "ConfigureFirewall", "FIREWALL_RULES"))
                .contains("host 192.0.2.15\n")
                .doesNotContain("192.0.2.14");
    }

    @Test
    void nodesThatLeaveAreCordonedBeforeAnUpgradeDrainsOthers() {
        var harness = installed(ExampleCluster.named("demo", "1.34.4", 3));

        var plan = harness.plan(RunKind.APPLY, ExampleCluster.named("demo", "1.35.4", 2), REMOVE);

        assertThat(plan.steps().map(PlannedStep::id).filter(id -> id.matches("w-.*/(Cordon|Drain)Node")))
                .containsExactly("w-3/CordonNode", "w-1/DrainNode", "w-2/DrainNode", "w-3/DrainNode");
    }

    @Test
    void theAddressOfAControlPlaneLeavesWithIt() {
        var plan = installed(OLD).plan(RunKind.APPLY, NEW, REMOVE);

        assertThat(plan.steps()
                        .filter(step -> step.name().equals("RemoveNode"))
                        .map(step -> step.inputs().getOrDefault("SERVER_NAMES", "")))
                .containsExactly("192.0.2.11", "192.0.2.12", "192.0.2.13", "", "");
    }

    @Test
    void anUnreachableWorkerNodeIsKeptAndReported() {
        var harness = installed(OLD);
        harness.fault("w-2", UNREACHABLE);

        var plan = harness.plan(RunKind.APPLY, NEW, REMOVE);

        assertThat(plan.blockers()).isEmpty();
        assertThat(plan.findings())
                .singleElement()
                .asString()
                .contains("node w-2 matches no host in the manifest and is kept");
    }

    @Test
    void workerNodesStayWhileOneOfTheirReplacementsIsUnreachable() {
        var harness = installed(OLD);
        harness.fault("new-w-2", UNREACHABLE);

        var plan = harness.plan(RunKind.APPLY, ExampleCluster.replacing(OLD, name -> name.startsWith("w-")), REMOVE);

        assertThat(plan.steps().map(PlannedStep::id))
                .contains("new-w-1/JoinWorker")
                .noneMatch(id -> id.startsWith("w-"));
        assertThat(plan.findings())
                .hasSize(2)
                .allMatch(finding -> finding.what().endsWith("new-w-2 is unreachable"));
    }

    @ParameterizedTest
    @EnumSource(names = {"INSTALL", "UPGRADE", "APPLY", "RECONCILE"})
    void noRunInitializesASecondCluster(RunKind kind) {
        var plan = installed(OLD).plan(kind, NEW, APPLY);

        assertThat(plan.blockers()).singleElement().satisfies(blocker -> {
            assertThat(blocker.why()).startsWith("the cluster demo still runs on cp-1 (192.0.2.11), cp-2");
            assertThat(blocker.next()).contains("apply --remove-hosts", "start-reset");
        });
    }

    @Test
    void anInstallProceedsIfThePreviousHostsAreGoneOrEmpty() {
        var harness = installed(OLD);
        OLD.hosts().forEach(host -> harness.fault(host.hostname(), UNREACHABLE));
        var gone = harness.plan(RunKind.APPLY, NEW, APPLY);
        OLD.hosts().forEach(host -> harness.fault(host.hostname(), ""));
        harness.runAll(OLD, harness.plan(RunKind.RESET, OLD, RunOptions.NONE));
        var empty = harness.plan(RunKind.APPLY, NEW, APPLY);

        assertThat(List.of(gone, empty)).extracting(Plan::action).containsOnly("install Kubernetes 1.34.4");
        assertThat(gone.warnings()).anyMatch(text -> text.endsWith("which are unreachable: cp-1, cp-2, cp-3"));
        assertThat(empty.warnings()).noneMatch(text -> text.contains("previous control planes"));
    }

    @Test
    void withoutThePreviousManifestTheTwoAdvisedRunsReplaceTheHosts() {
        var harness = installed(OLD).after(NEW);
        assertThat(harness.plan(RunKind.APPLY, NEW, REMOVE).warnings())
                .anyMatch(text ->
                        text.contains("list the previous control planes in the manifest together with one new one"));

        var both = OLD.withMoreControlPlanes(List.of(NEW.leader()));
        harness.runAll(both, harness.plan(RunKind.APPLY, both, APPLY));

        assertFinishes(harness, NEW, 3, 4, "");
    }

    @Test
    void whatNoStayingHostCouldChangeIsRefused() {
        var harness = installed(OLD);
        var sameNames = ExampleCluster.apart("demo", 1).toBuilder()
                .apiEndpoint(OLD.apiEndpoint())
                .build();

        assertThat(refusal(
                        harness,
                        NEW.toBuilder().versions(new Versions("1.35.4")).build()))
                .contains("set versions.kubernetes to 1.34.4");
        assertThat(refusal(harness, NEW.toBuilder().apiEndpoint(VIRTUAL_IP).build()))
                .contains("the cluster's API endpoint is 192.0.2.10:6443");
        assertThat(refusal(harness, sameNames)).contains("other hostnames than cp-1, cp-2, cp-3");
    }

    private static String refusal(StepHarness harness, KubeOneCluster manifest) {
        var blockers = harness.plan(RunKind.APPLY, manifest, REMOVE).blockers();
        assertThat(blockers).hasSize(1);
        return blockers.get(0).sentence();
    }

    /** Runs the command once, and checks the number of etcd members after each step. */
    private static void assertFinishes(
            StepHarness harness, KubeOneCluster manifest, int fewest, int most, String when) {
        var plan = harness.plan(RunKind.APPLY, manifest, REMOVE);
        assertThat(plan.blockers()).as(when).isEmpty();
        assertThat(plan.steps().map(PlannedStep::id)).as(when).doesNotHaveDuplicates();
        plan.steps().forEach(step -> {
            harness.runAll(manifest, List.of(step));
            if (step.name().matches("JoinControlPlane|ResetHost")) {
                assertThat(harness.etcdMembers("demo")).as(when).hasSizeBetween(fewest, most);
            }
        });
        var left = harness.plan(RunKind.APPLY, manifest, REMOVE);
        assertThat(left.steps().map(PlannedStep::id)).as(when).isEmpty();
        assertThat(left.blockers()).as(when).isEmpty();
        assertThat(left.findings()).as(when).isEmpty();
    }

    private static KubeOneCluster sized(int controlPlanes, int workers) {
        var three = ExampleCluster.named("demo", "1.34.4", workers);
        return three.withHosts(
                ControlPlane.of(three.controlPlane().hosts().subList(0, controlPlanes)), three.staticWorkers());
    }

    private StepHarness installed(KubeOneCluster manifest) {
        var harness = new StepHarness(folder.resolve("hosts"));
        harness.runAll(manifest, harness.plan(RunKind.INSTALL, manifest, APPLY));
        return harness.after(manifest);
    }
}
