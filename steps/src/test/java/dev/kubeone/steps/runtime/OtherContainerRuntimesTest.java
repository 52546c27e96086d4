package dev.kubeone.steps.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostPolicy;
import dev.kubeone.model.manifest.HostPolicy.ContainerRuntimes;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Plans for a cluster whose worker node runs software of another origin, as after an adoption. */
class OtherContainerRuntimesTest {
    private static final String RUNNING = "1.33.4";

    private ContainerRuntimes policy = ContainerRuntimes.keep;
    private RunOptions options = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    @ParameterizedTest
    @CsvSource({
        "1.33.4, conflicts, docker.io, OtherContainerRuntimes",
        "1.34.4, conflicts, docker.io, OtherContainerRuntimes",
        "1.33.4, unpackagedRuntime, /usr/local/bin/containerd, OtherContainerRuntimes",
        "1.34.4, unpackagedRuntime, /usr/local/bin/containerd, OtherContainerRuntimes",
        "1.33.4, unpackagedKubernetes, /opt/bin/kubelet, UnpackagedKubernetes",
        "1.34.4, unpackagedKubernetes, /usr/local/bin/kubeadm, UnpackagedKubernetes"
    })
    void anApplyIsRefusedAndNamesIt(String version, String fact, String value, String guard) {
        assertThat(plan(RunKind.APPLY, version, fact, value).blockers())
                .singleElement()
                .satisfies(blocker -> {
                    assertThat(blocker.guard()).isEqualTo(guard);
                    assertThat(blocker.sentence()).startsWith("w-1: ").contains(value);
                });
    }

    @ParameterizedTest
    @CsvSource({
        "1.33.4, conflicts, docker.io",
        "1.34.4, conflicts, docker.io",
        "1.33.4, unpackagedRuntime, /usr/local/bin/containerd",
        "1.34.4, unpackagedRuntime, /usr/local/bin/containerd"
    })
    void ifTheManifestAllowsItTheRuntimeIsReplacedWithinOneDrain(String version, String fact, String value) {
        policy = ContainerRuntimes.replace;

        var steps = plan(RunKind.APPLY, version, fact, value)
                .steps()
                .filter(step ->
                        step.host().equals("w-1") && step.name().matches("DrainNode|InstallContainerd|UncordonNode"))
                .toList();

        assertThat(steps).map(PlannedStep::name).containsExactly("DrainNode", "InstallContainerd", "UncordonNode");
        assertThat(steps.get(1).differences().toString()).contains(value);
    }

    @Test
    void aRunThatOnlyReportsIsNotRefused() {
        options = RunOptions.NONE;

        assertThat(plan(RunKind.RECONCILE, RUNNING, "conflicts", "docker.io").blockers())
                .isEmpty();
    }

    private Plan plan(RunKind kind, String version, String fact, String value) {
        var view = UpgradeExample.at(RUNNING).to(version).wanted();
        var own = view.manifest().hostPolicy();
        var manifest = view.manifest().toBuilder()
                .hostPolicy(new HostPolicy(own.firewall(), own.selinux(), policy))
                .build();
        var hosts = view.facts().hosts().stream()
                .map(host -> host.host().equals("w-1")
                        ? host.toBuilder()
                                .checks(List.of(CheckFact.of("packages." + fact, value)))
                                .build()
                        : host)
                .toList();
        var desired = new DesiredCluster(manifest, Example.COMPONENTS, FileBundle.EMPTY, options);
        return Planner.plan(
                kind,
                ClusterView.of(
                        desired, new ClusterFacts(hosts, view.facts().api(), FormerHosts.NONE), OsCatalog.shipped()));
    }
}
