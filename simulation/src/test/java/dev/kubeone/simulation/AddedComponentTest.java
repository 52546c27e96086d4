package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.components.ComponentCatalog;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.images.ClusterImage;
import dev.kubeone.manifests.images.ClusterImages;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.fields.Defaults;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.RegistryConfiguration;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Adding a component requires only a directory, here {@code catalog/components/trace-collector}, and no code changes.
 */
class AddedComponentTest {
    private static final String ID = "cluster/ApplyComponent/trace-collector";
    private static final String IMAGE = "quay.io/traces/collector:v1";

    private final KubeOneCluster without = ExampleCluster.named("demo");
    private final KubeOneCluster manifest = without.toBuilder()
            .features(Defaults.of(Features.class).toBuilder()
                    .alwaysPullImages(new Features.Toggle(true))
                    .build())
            .build();

    @TempDir
    Path folder;

    private final SkippedTime time = new SkippedTime();
    private SimulatedWorld world;
    private ObservationActivitiesImpl look;

    @BeforeEach
    void makeWorld() {
        world = new SimulatedWorld(folder, time, JobTimes.OF_MODELS);
        look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(world.hosts(), OsCatalog.shipped(), new StepClock(time)),
                SimulatedServices.of(world),
                OsCatalog.shipped(),
                Notices.NONE);
    }

    @Test
    void itsImagesAreInTheListsWhereItIsWanted() {
        var elsewhere = manifest.toBuilder()
                .registryConfiguration(new RegistryConfiguration("registry.example.com:5000", false))
                .build();

        assertThat(images(manifest)).contains(IMAGE);
        assertThat(images(elsewhere)).contains("registry.example.com:5000/traces/collector:v1");
        assertThat(images(without)).doesNotContain(IMAGE);
    }

    private static List<String> images(KubeOneCluster cluster) {
        return ClusterImages.of(cluster).stream().map(ClusterImage::image).toList();
    }

    @Test
    void itsPlanHoldsKeysAndADigestAndNoContent() {
        var step = step(plan(RunKind.INSTALL));

        assertThat(step.title()).isEqualTo("deploy the trace collector");
        assertThat(step.subject()).isEqualTo(Subject.component("trace-collector"));
        assertThat(step.inputs().get("OBJECTS")).isEqualTo("tracing/Deployment/collector /Namespace/tracing");
        assertThat(step.inputs().get("DIGEST")).hasSize(64);
        assertThat(step.inputs()).containsOnlyKeys("OBJECTS", "DIGEST");
        assertThat(plan(RunKind.INSTALL, without).steps())
                .extracting(PlannedStep::id)
                .doesNotContain(ID);
    }

    @Test
    void itIsAppliedAndRepairedAfterDrift() {
        plan(RunKind.INSTALL).steps().forEach(this::run);
        assertThat(plan(RunKind.INSTALL).nothingToDo()).isTrue();
        SimulatedApiState.change(world.directory(), "demo", record -> {
            var left = new TreeMap<>(record.objects());
            assertThat(left.remove("Deployment tracing/collector")).isNotNull();
            return record.withObjects(left, record.deployments(), record.podNetworkSinceMs());
        });

        var drifted = step(plan(RunKind.RECONCILE));
        assertThat(drifted.differences()).containsExactly(Difference.missing("Deployment tracing/collector"));
        assertThat(drifted.reason()).isEqualTo("Deployment tracing/collector is missing");
        assertThat(run(drifted).message()).startsWith("1 object applied");
        assertThat(plan(RunKind.RECONCILE).nothingToDo()).isTrue();
    }

    @Test
    void whereItIsNotWantedAnyMoreItsObjectsGo() {
        plan(RunKind.INSTALL).steps().forEach(this::run);

        var removal = plan(RunKind.RECONCILE, without).steps().toList();
        assertThat(removal).singleElement().satisfies(step -> {
            assertThat(step.id()).isEqualTo("cluster/RemoveComponents");
            assertThat(step.reason()).startsWith("component trace-collector should not be there; ");
            assertThat(run(step, null).message()).isEqualTo("2 objects removed");
        });
        assertThat(plan(RunKind.RECONCILE, without).nothingToDo()).isTrue();
        assertThat(SimulatedApiState.read(world.directory(), "demo").objects())
                .doesNotContainKey("Deployment tracing/collector")
                .isNotEmpty();
    }

    @Test
    void aClaimOfARemovedAddonAndItsNamespaceAreKeptUntilTheManifestNamesThem() {
        plan(RunKind.INSTALL, without).steps().forEach(this::run);
        try (var api = world.apis().connect(manifest.controlPlane().hosts())) {
            api.sets().apply(Map.of("shop", Manifests.parse("""
                    {apiVersion: v1, kind: Namespace, metadata: {name: shop}}
                    ---
                    {apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: data, namespace: shop}}
                    """)));
        }

        var removal = plan(RunKind.RECONCILE, without);
        assertThat(removal.warnings())
                .filteredOn(text -> text.contains("is kept"))
                .hasSize(2);
        assertThat(removal.steps().map(step -> run(step, null).message()))
                .containsExactly(
                        "0 objects removed; kept Namespace shop with 1 other object, PersistentVolumeClaim shop/data with data");
        assertThat(plan(RunKind.RECONCILE, without).nothingToDo()).isTrue();

        var allowed = without.toBuilder()
                .addons(new Addons(
                        true,
                        Map.of(),
                        "addons",
                        List.of(),
                        List.of("Namespace/shop", "PersistentVolumeClaim/shop/data")))
                .build();
        assertThat(plan(RunKind.RECONCILE, allowed)
                        .steps()
                        .map(step -> run(step, null).message()))
                .containsExactly("2 objects removed");
        assertThat(plan(RunKind.RECONCILE, allowed).nothingToDo()).isTrue();
    }

    @Test
    void releasesComeChangeAndGo() {
        plan(RunKind.INSTALL, without).steps().forEach(this::run);
        for (var version : List.of("1.0.0", "1.1.0")) {
            var wanted =
                    without.toBuilder().helmReleases(List.of(release(version))).build();
            var steps = plan(RunKind.RECONCILE, wanted).steps().toList();
            assertThat(steps).extracting(PlannedStep::id).containsExactly("cluster/ApplyHelmRelease/shop-demo");
            run(steps.get(0), null);
            assertThat(plan(RunKind.RECONCILE, wanted).nothingToDo()).isTrue();
        }
        var gone = plan(RunKind.RECONCILE, without).steps().toList();
        assertThat(gone).extracting(PlannedStep::id).containsExactly("cluster/UninstallHelmReleases");
        run(gone.get(0), null);
        assertThat(plan(RunKind.RECONCILE, without).nothingToDo()).isTrue();
    }

    private static HelmRelease release(String version) {
        return new HelmRelease(
                "demo", "", "https://charts.example.com", version, "demo", "shop", false, false, "5m", List.of(), null);
    }

    @Test
    void anInstallWaitsForItToBeReady() {
        assertThat(plan(RunKind.INSTALL).steps().filter(step -> step.name().equals("CheckReadiness")))
                .singleElement()
                .satisfies(step -> assertThat(step.inputs().get("COMPONENTS"))
                        .contains("trace-collector:tracing/Deployment/collector"));
    }

    @Test
    void anotherManifestThanThatOfThePlanIsRefused() {
        plan(RunKind.INSTALL, without).steps().forEach(this::run);
        var elsewhere = manifest.toBuilder()
                .registryConfiguration(new RegistryConfiguration("registry.example.com:5000", false))
                .build();
        var step = step(plan(RunKind.INSTALL));

        for (var other : List.of(elsewhere, without)) {
            assertThatThrownBy(() -> run(step, new ObjectSource(other, ExampleCluster.addons())))
                    .isInstanceOfSatisfying(OperatorException.class, e -> {
                        assertThat(e.failure().kind()).isEqualTo(FailureKind.MANIFEST);
                        assertThat(e).hasMessageContaining("the objects differ from the plan");
                    });
        }
    }

    @Test
    void aPlanOfAnOlderVersionIsCarriedOutWithItsOwnText() {
        plan(RunKind.INSTALL, without).steps().forEach(this::run);
        var text = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: old}\n";
        for (var name : List.of("DeployMetricsServer", "ApplyAddons")) {
            var older = PlannedStepBuilder.builder()
                    .after(List.of())
                    .kind(StepKind.usualFor(name))
                    .subject(Subject.ofHost("cluster"))
                    .differences(List.of())
                    .id("cluster/" + name)
                    .name(name)
                    .host("cluster")
                    .title("")
                    .reason("")
                    .inputs(Map.of("DIGEST", "d-" + name, "MANIFESTS", text))
                    .policy(StepPolicy.DEFAULT)
                    .build();
            run(older, null);
        }

        try (var api = world.apis().connect(manifest.controlPlane().hosts())) {
            assertThat(api.facts().applied())
                    .containsEntry("metrics-server", "d-DeployMetricsServer")
                    .containsEntry("user-addons", "d-ApplyAddons");
        }
        assertThat(SimulatedApiState.read(world.directory(), "demo").objects()).containsKey("ConfigMap default/old");
    }

    @Test
    void theBundledOnesAreStillThere() {
        assertThat(ComponentCatalog.bundled().find("metrics-server")).isPresent();
    }

    private static PlannedStep step(Plan plan) {
        return plan.steps().filter(step -> step.id().equals(ID)).findFirst().orElseThrow();
    }

    private Plan plan(RunKind kind) {
        return plan(kind, manifest);
    }

    private Plan plan(RunKind kind, KubeOneCluster wanted) {
        var hosts = wanted.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(wanted, host)))
                .toList();
        var api =
                look.observeApi(new ApiRequest(wanted, hosts, kind, ExampleCluster.addons(), false, false, List.of()));
        Set<DriftKind> fix = EnumSet.allOf(DriftKind.class);
        return look.plan(new PlanRequest(
                kind,
                wanted,
                ExampleCluster.addons(),
                new ClusterFacts(hosts, api, FormerHosts.NONE),
                RunOptions.NONE.withFix(fix)));
    }

    private StepResult run(PlannedStep step) {
        return run(step, ObjectSource.of(step, manifest, ExampleCluster.addons()));
    }

    private StepResult run(PlannedStep step, ObjectSource source) {
        var target = manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-1")
                .fence(1)
                .step(step)
                .target(target)
                .controlPlanes(manifest.controlPlane().hosts())
                .source(source)
                .build();
        return Steps.named(step.name())
                .run(new StepContext(input, SimulatedServices.of(world), time.progress(line -> {})));
    }
}
