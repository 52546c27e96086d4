package dev.kubeone.steps.versions;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.planner.Planner;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Plans for a cluster with Kubernetes 1.30, containerd 1.6 and a retired package source. */
class OldReleasesTest {
    private static final String OLD = "1.30.3";
    private static final String SOURCE = "/etc/apt/sources.list.d/old.list";

    @ParameterizedTest
    @EnumSource(names = {"INSTALL", "APPLY", "UPGRADE", "PATCH", "REBOOT"})
    void changesWaitForAVersionThatCanBeInstalled(RunKind kind) {
        assertThat(Planner.plan(kind, cluster(OLD, OLD)).blockers())
                .singleElement()
                .satisfies(blocker -> {
                    assertThat(blocker.guard()).isEqualTo("UpgradeFirst");
                    assertThat(blocker.next()).contains("set versions.kubernetes", "start-upgrade");
                });
    }

    @Test
    void aNewerManifestAloneAllowsNothingElse() {
        assertThat(Planner.plan(RunKind.PATCH, cluster(OLD, "1.34.4")).blockers())
                .map(Blocker::why)
                .containsExactly("this run needs Kubernetes 1.33 or later, but the cluster runs " + OLD);
        assertThat(Planner.plan(RunKind.RECONCILE, cluster(OLD, OLD).fixingAll())
                        .blockers())
                .map(Blocker::guard)
                .containsExactly("UpgradeFirst");
    }

    @ParameterizedTest
    @EnumSource(names = {"INSTALL", "APPLY", "RESTORE"})
    void noNewClusterGetsAnOldRelease(RunKind kind) {
        assertThat(Planner.plan(kind, Example.bareCluster().to("1.32.3")).blockers())
                .singleElement()
                .matches(blocker -> blocker.guard().equals("UpgradeFirst")
                        && !blocker.next().contains("start-upgrade"));
    }

    @ParameterizedTest
    @EnumSource(names = {"ADOPT", "RENEW", "RECONCILE", "RESET"})
    void theWayInIsOpen(RunKind kind) {
        assertThat(Planner.plan(kind, cluster(OLD, OLD)).blockers()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"1.33.13, 1", "1.34.4, 2", "1.36.3, 2", "1.37.2, 3"})
    void containerdChangesInTheFirstOfTheFewestDrains(String target, int drains) {
        var steps = steps(RunKind.UPGRADE, cluster(OLD, target));

        for (var host : List.of("cp-1", "w-1")) {
            var names = steps.stream()
                    .filter(step -> step.host().equals(host))
                    .map(PlannedStep::name)
                    .toList();
            assertThat(names).filteredOn("DrainNode"::equals).hasSize(drains);
            assertThat(names).containsOnlyOnce("InstallContainerd");
            assertThat(names.indexOf("InstallContainerd")).isEqualTo(names.indexOf("DrainNode") + 1);
        }
        assertThat(inputs(steps, "CONTAINERD_VERSION")).hasSize(4).containsOnly("2.3");
        assertThat(inputs(steps, "CONTAINERD_LINE")).containsOnly("2.3");
        assertThat(inputs(steps, "RETIRED_LISTS")).hasSize(4).containsOnly(SOURCE);
    }

    @Test
    void aClusterOfALaterReleaseKeepsItsContainerdAndItsSources() {
        var steps = steps(RunKind.UPGRADE, cluster("1.33.13", "1.34.4"));

        assertThat(inputs(steps, "CONTAINERD_VERSION")).containsOnly("1.6");
        assertThat(inputs(steps, "RETIRED_LISTS")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "1.30.3, 1.30.3, v1beta3",
        "1.30.3, 1.34.4, v1beta3",
        "1.31.4, 1.30.3, v1beta4",
        "1.31.4, 1.31.4, v1beta4"
    })
    void aRenewalUsesTheFormatOfTheInstalledKubeadm(String running, String inManifest, String api) {
        assertThat(inputs(steps(RunKind.RENEW, cluster(running, inManifest)), "KUBEADM_CONFIG"))
                .hasSize(3)
                .allSatisfy(config -> assertThat(config.lines().filter(line -> line.contains("kubeadm.k8s.io/")))
                        .hasSize(2)
                        .allMatch(line -> line.contains(api)));
    }

    private static List<String> inputs(List<PlannedStep> steps, String name) {
        return steps.stream()
                .map(step -> step.inputs().get(name))
                .filter(Objects::nonNull)
                .toList();
    }

    private static List<PlannedStep> steps(RunKind kind, ClusterView view) {
        var plan = Planner.plan(kind, view);
        assertThat(plan.blockers()).isEmpty();
        return plan.steps().toList();
    }

    private static ClusterView cluster(String running, String inManifest) {
        var view = UpgradeExample.at(running).to(inManifest).wanted();
        var hosts = view.facts().hosts().stream()
                .map(host -> host.toBuilder()
                        .software(new HostFacts.Software(
                                "1.6.20", running, running, running, true, List.of(), List.of(), List.of()))
                        .checks(List.of(CheckFact.of("packages.retiredSources", SOURCE)))
                        .build())
                .toList();
        return view.seeing(new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE));
    }
}
