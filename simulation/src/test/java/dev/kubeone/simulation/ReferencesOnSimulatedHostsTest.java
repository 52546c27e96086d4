package dev.kubeone.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.secrets.KeyedValues;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.CustomFile;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.DriftKind;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.sealing.ClusterSecrets;
import dev.kubeone.sealing.Sealer;
import dev.kubeone.sealing.WorkerKey;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.secrets.WorkerSources;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A plan is computed from the values of the references, and a run applies only those values. */
class ReferencesOnSimulatedHostsTest {
    private static final String CLUSTER = """
            apiVersion: kubeone.k8c.io/v1beta2
            kind: KubeOneCluster
            name: demo
            versions: {kubernetes: 1.34.4}
            cloudProvider: {none: {}}
            clusterNetwork: {cni: {external: {}}}
            controlPlane: {hosts: [{publicAddress: 192.0.2.11, hostname: cp-1, sshPrivateKeyFile: /keys/id}]}
            addons: {path: addons, globalParams: {%s}}
            helmReleases: [{chart: agent, repoURL: "https://charts.example.com", namespace: default, values: [{inline: {%s}}]}]
            """;
    private static final String SWITCH = """
            ---
            apiVersion: v1
            kind: ConfigMap
            metadata: {name: switched-{{ if eq .Params.switch "1" }}on{{ else }}off{{ end }}, namespace: default}
            data: {zone: "{{ .Params.zone }}"}
            """;
    private static final String PARAMETERS = "switch: 'env:SWITCH', zone: 'env:ZONE'";
    private static final RunOptions FIX_ALL = RunOptions.NONE.withFix(EnumSet.allOf(DriftKind.class));

    private final Map<String, String> variables = new HashMap<>(Map.of("SWITCH", "1", "ZONE", "north-marker"));
    private FileBundle files = ExampleCluster.addons(SWITCH);
    private StepServices plain;
    private WorkerKey key;

    @BeforeEach
    void createTheWorld(@TempDir Path folder) {
        plain = SimulatedServices.of(new SimulatedWorld(folder, 100_000));
        key = WorkerKey.in(folder.resolve("keys"));
    }

    @Test
    void thePlanNamesTheObjectsThatAParameterSelectsButNoValue() {
        var manifest = manifest(PARAMETERS, "zone: 'env:ZONE'");

        var plan = plan(manifest);
        assertThat(plan.toString()).contains("ConfigMap/switched-on").doesNotContain("switched-off", "north-marker");
        apply(manifest, plan);
        assertThat(plan(manifest).steps()).isEmpty();

        variables.put("ZONE", "south-marker");
        assertThat(plan(manifest).steps().map(PlannedStep::name)).contains("ApplyAddons", "ApplyHelmRelease");
    }

    @Test
    void aValueThatChangesAfterPlanningIsNotApplied() {
        var manifest = manifest(PARAMETERS, "zone: 'env:ZONE'");
        var plan = plan(manifest);

        variables.put("ZONE", "south-marker");

        for (var name : List.of("ApplyAddons", "ApplyHelmRelease")) {
            var step = plan.steps()
                    .filter(each -> each.name().equals(name))
                    .findFirst()
                    .orElseThrow();
            assertThatThrownBy(() -> run(manifest, step)).hasMessageContaining("changed after planning");
        }
    }

    @Test
    void everyUnresolvedReferenceIsABlockerOnARunningCluster() {
        var first = manifest(PARAMETERS, "");
        apply(first, plan(first));
        variables.remove("ZONE");

        var plan = plan(manifest(PARAMETERS, "db: {password: 'file:/absent/password'}"));

        assertThat(plan.steps()).isEmpty();
        assertThat(plan.blockers())
                .extracting(Blocker::why)
                .satisfiesExactlyInAnyOrder(
                        why -> assertThat(why).contains("addons.globalParams.zone", "env:ZONE", "is not set"),
                        why -> assertThat(why)
                                .contains("helmReleases[0].values[0].inline.db.password", "does not exist"));
    }

    @Test
    void textThatResemblesAReferenceIsDeployedWithAWarning() {
        var manifest = manifest("switch: 'text:env:SWITCH', zone: 'file:/srv/backup'", "tags: ['env:prod']");

        var plan = plan(manifest);
        apply(manifest, plan);

        assertThat(plan.warnings())
                .filteredOn(warning -> warning.contains("is deployed as text"))
                .hasSize(2);
        assertThat(plan(manifest).steps()).isEmpty();
    }

    @Test
    void sealingASecretAgainIsNoChange() {
        var first = manifest("switch: '1', zone: 'env:ZONE', token: abcdef", "password: abcdef");
        apply(first, plan(first));

        assertThat(plan(manifest("switch: '1', zone: 'env:ZONE', token: abcdef", "password: abcdef"))
                        .steps())
                .isEmpty();
    }

    @Test
    void sealingTheFilesAndValuesIsNoChange() {
        var manifest =
                withFile(manifest(PARAMETERS, "color: red, ratio: 1.50, big: 12345678901, password: abcdef"), "a");
        var asReleased = plan(manifest);
        apply(manifest, asReleased);

        var again = plan(sealed(manifest));

        assertThat(again.steps()).isEmpty();
        assertThat(again.manifests().wanted()).isEqualTo(asReleased.manifests().wanted());
    }

    @Test
    void aPlanOfSealedValuesHasNoneOfThemAndRecordsTheSameDigests() {
        var manifest = withFile(manifest(PARAMETERS, "color: red-marker, ratio: 1.50"), "file-marker");
        var plainFiles = files;
        var sealed = sealed(manifest);

        var plan = plan(sealed);
        apply(sealed, plan);

        assertThat(plan.toString()).contains("ApplyHelmRelease", "WriteFiles").doesNotContain("-marker");
        files = plainFiles;
        assertThat(plan(manifest).steps()).isEmpty();
    }

    private static KubeOneCluster withFile(KubeOneCluster manifest, String content) {
        return manifest.toBuilder()
                .files(List.of(new CustomFile("/etc/motd", "", content, "", "", List.of())))
                .build();
    }

    private KubeOneCluster sealed(KubeOneCluster manifest) {
        var content = new UserContent(manifest, files)
                .sealed(plain -> ClusterSecrets.seal(key.publicKeyset(), "demo", plain));
        files = content.files();
        return content.manifest();
    }

    @Test
    void aTemplateMayRejectPlaceholdersAndItsErrorsAreRedacted() {
        files = ExampleCluster.addons("{{ if ne .Params.switch \"1\" }}{{ fail .Params.switch }}{{ end }}");
        var manifest = manifest(PARAMETERS, "");
        apply(manifest, plan(manifest));
        assertThat(plan(manifest).steps()).isEmpty();

        variables.put("SWITCH", "switch-marker");

        assertThatThrownBy(() -> plan(manifest))
                .hasMessageContaining("[redacted]")
                .hasMessageNotContaining("switch-marker");
    }

    @Test
    void aPlanOfAnOlderVersionRunsAndLeavesNothingToDo() {
        var manifest = manifest("switch: '1', zone: 'env:ZONE'", "zone: 'env:ZONE'");
        var unresolved = new DesiredCluster(manifest, plain.components(), files, FIX_ALL);

        apply(manifest, Planner.plan(RunKind.APPLY, ClusterView.of(unresolved, facts(manifest), OsCatalog.shipped())));

        assertThat(plan(manifest).steps()).isEmpty();
    }

    private KubeOneCluster manifest(String parameters, String values) {
        return ManifestReader.of(CLUSTER.formatted(parameters, values))
                .read()
                .sealed(secret ->
                        Sealer.seal(key.publicKeyset(), secret.getBytes(StandardCharsets.UTF_8), WorkerKey.PURPOSE));
    }

    private StepServices services() {
        var secrets = Secrets.of(new KeyedValues(key), WorkerSources.of(variables, List.of()));
        return new StepServices(plain.hosts(), plain.apis(), plain.backups(), secrets, plain.web(), plain.components());
    }

    private ObservationActivitiesImpl activities() {
        return new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "test", ""),
                new HostObserver(plain.hosts(), OsCatalog.shipped()),
                services(),
                OsCatalog.shipped(),
                Notices.NONE);
    }

    private ClusterFacts facts(KubeOneCluster manifest) {
        var hosts = List.of(activities().observeHost(new HostRequest(manifest, manifest.leader())));
        return new ClusterFacts(
                hosts,
                activities().observeApi(new ApiRequest(manifest, hosts, RunKind.APPLY, files, false, false, List.of())),
                FormerHosts.NONE);
    }

    private Plan plan(KubeOneCluster manifest) {
        return activities().plan(new PlanRequest(RunKind.APPLY, manifest, files, facts(manifest), FIX_ALL));
    }

    private void apply(KubeOneCluster manifest, Plan plan) {
        assertThat(plan.blockers()).isEmpty();
        plan.steps().forEach(step -> run(manifest, step));
    }

    private void run(KubeOneCluster manifest, PlannedStep step) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .leftOut(List.of())
                .cluster("demo")
                .runId("run-1")
                .fence(1)
                .step(step)
                .target(manifest.leader())
                .controlPlanes(manifest.controlPlane().hosts())
                .files(files.named().referredToBy(step.inputs().values()))
                .source(ObjectSource.of(step, manifest, files))
                .build();
        Steps.named(step.name()).run(new StepContext(services().secrets().opened(input), services(), line -> {}));
    }
}
