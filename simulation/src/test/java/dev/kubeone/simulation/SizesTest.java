package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.workflows.connection.WorkflowJson;
import io.temporal.common.converter.DataConverter;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the history size per host. The figures are printed and documented in docs/reference/performance.md. */
class SizesTest {
    /** Data that all hosts share and that is stored once: files, configurations and policies. */
    private static final int ONCE = 16_000;

    private static final int PLAN_OF_A_HOST = 1_200;
    private static final int PLAN_OF_A_HOST_OF_AN_ORDINARY_CLUSTER = 2_200;
    private static final int MANIFEST_DIGESTS = 80;
    private static final int FACTS_OF_A_HOST = 1_000;
    private static final DataConverter JSON = WorkflowJson.dataConverter();

    @TempDir
    Path folder;

    private SimulatedWorld world;

    private record Look(ClusterFacts facts, Plan plan) {}

    @Test
    void anOrdinaryClusterStaysWithinItsBytes() {
        world = new SimulatedWorld(folder, 2000);
        var before = ExampleCluster.named("demo", "1.33.13", 7);
        var install = look(RunKind.INSTALL, before);
        check("install", 10, install);
        install.plan().steps().forEach(step -> run(before, step));
        check("upgrade", 10, look(RunKind.UPGRADE, ExampleCluster.named("demo", "1.34.4", 7)));
        check("reconcile", 10, look(RunKind.RECONCILE, before));
    }

    @Test
    void theHostsOfALargeClusterCostLess() {
        world = new SimulatedWorld(folder, 2000);
        check("install", 200, look(RunKind.INSTALL, ExampleCluster.named("demo", "1.34.4", 197)));
    }

    private static void check(String kind, int hosts, Look look) {
        var plan = size(look.plan());
        var facts = size(look.facts()) / hosts;
        System.out.printf("%s of %d hosts: plan %d, facts %d bytes a host%n", kind, hosts, plan / hosts, facts);
        assertThat(look.plan().blockers()).isEmpty();
        assertThat(back(look.plan())).isEqualTo(look.plan());
        assertThat(plan).isLessThan(ONCE + hosts * PLAN_OF_A_HOST);
        var digests = plan - size(look.plan().toBuilder().manifests(null).build());
        assertThat(digests).isLessThan(MANIFEST_DIGESTS);
        assertThat((plan - digests) / hosts).isLessThan(PLAN_OF_A_HOST_OF_AN_ORDINARY_CLUSTER);
        assertThat(facts).isLessThan(FACTS_OF_A_HOST);
    }

    private static int size(Object value) {
        return JSON.toPayload(value).orElseThrow().getSerializedSize();
    }

    private static Plan back(Plan plan) {
        return JSON.fromPayload(JSON.toPayload(plan).orElseThrow(), Plan.class, Plan.class);
    }

    private Look look(RunKind kind, KubeOneCluster manifest) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped()),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(new ApiRequest(manifest, hosts, kind, FileBundle.EMPTY, false, false, List.of()));
        var facts = new ClusterFacts(hosts, api, FormerHosts.NONE);
        return new Look(
                facts, look.plan(new PlanRequest(kind, manifest, ExampleCluster.addons(), facts, RunOptions.NONE)));
    }

    private void run(KubeOneCluster manifest, PlannedStep step) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-1")
                .fence(1)
                .step(step)
                .target(manifest.hosts().stream()
                        .filter(host -> host.displayName().equals(step.host()))
                        .findFirst()
                        .orElseGet(manifest::leader))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, ExampleCluster.addons()))
                .build();
        Steps.named(step.name())
                .run(new StepContext(input, SimulatedServices.of(world, EncryptedBackups.in(folder)), any -> {}));
    }
}
