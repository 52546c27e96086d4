package dev.kubeone.steps.bundle;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.manifests.bundle.Blob;
import dev.kubeone.manifests.bundle.BundleContents;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.backup.Backup;
import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.manifest.Addons;
import dev.kubeone.model.manifest.ContainerRuntime;
import dev.kubeone.model.manifest.Containerd;
import dev.kubeone.model.manifest.HelmRelease;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.PackageSources;
import dev.kubeone.model.manifest.UpgradePolicy;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.Requester;
import dev.kubeone.model.tracking.KnownCluster;
import dev.kubeone.steps.Example;
import dev.kubeone.steps.PackedAddons;
import dev.kubeone.steps.UpgradeExample;
import dev.kubeone.steps.network.PodObserver;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.planner.Operations;
import dev.kubeone.steps.planner.Planner;
import dev.kubeone.steps.record.Standing;
import dev.kubeone.steps.restore.EncryptionChoice;
import dev.kubeone.steps.restore.Identity;
import dev.kubeone.steps.restore.Lineage;
import dev.kubeone.steps.restore.RestorePoint;
import dev.kubeone.steps.runtime.ContainerdVersion;
import dev.kubeone.steps.snapshots.SnapshotObjects;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BundlePlanTest {
    private static final String TARGET = "1.36.3";
    private static final String WEB = "example.com/web:1";
    private static final String OLD_PROXY = "registry.k8s.io/kube-proxy:v1.34.4";
    private static final HostStock NOTHING = HostStock.parse("runtime");

    private KubeOneCluster manifest = Example.manifest().toBuilder()
            .versions(new Versions(TARGET))
            .upgrade(
                    UpgradePolicy.DEFAULT.toBuilder().through(List.of("1.35.4")).build())
            .packageSources(Example.manifest()
                    .packageSources()
                    .with(new PackageSources.Bundle(
                            "/demo.bundle", "", List.of("debian-bookworm"), List.of("amd64"), List.of(WEB), Map.of())))
            .build();
    private final KubeOneCluster created = manifest;
    private List<String> versions = List.of("1.34.4", "1.35.4", TARGET);
    private FileBundle files = FileBundle.EMPTY;
    private ClusterFacts facts = Example.facts(manifest, UnaryOperator.identity());
    private HostStock stock = NOTHING;

    private static Blob blob(String name) {
        return Blob.of(Sha256.hex(name), 10_000_000);
    }

    private BundleContents contents() {
        var desired = DesiredCluster.of(created, Example.COMPONENTS);
        var images = versions.stream()
                .flatMap(version -> NeededImages.of(desired.to(version), release -> Optional.empty()).names().stream())
                .distinct()
                .map(name ->
                        new BundleContents.Image(name, "manifest", blob(name), Map.of("amd64", List.of(blob(name)))));
        var items = Stream.concat(
                versions.stream()
                        .map(version -> item(
                                BundleContents.Kind.kubernetes,
                                "kubelet_" + version + ".deb",
                                version,
                                "iptables",
                                "ethtool")),
                Stream.of(
                        item(
                                BundleContents.Kind.containerd,
                                "containerd.deb",
                                ContainerdVersion.ofNewClusters() + ".1-1"),
                        item(BundleContents.Kind.distribution, "iptables_1.8.deb", "")));
        return new BundleContents(
                versions, List.of("debian-bookworm"), List.of("amd64"), images.toList(), items.toList());
    }

    private static BundleContents.Item item(BundleContents.Kind kind, String name, String version, String... requires) {
        return new BundleContents.Item(kind, name, "debian-bookworm", "amd64", version, blob(name), List.of(requires));
    }

    private ClusterView view() {
        var desired = new DesiredCluster(manifest, Example.COMPONENTS, files, RunOptions.NONE);
        var stocks = manifest.hosts().stream().collect(Collectors.toMap(HostConfig::displayName, host -> stock));
        var view = ClusterView.of(desired, facts, OsCatalog.shipped())
                .inspecting(new BundleFacts(
                        Optional.empty(), NeededImages.of(desired, release -> Optional.empty()), stocks, Map.of()));
        return manifest.packageSources().bundled() ? view.inspecting(contents()) : view;
    }

    private List<PlannedStep> steps(RunKind kind) {
        return Operations.of(kind).outline(view().fixingAll()).stages().stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream())
                .toList();
    }

    private PlannedStep step(RunKind kind, String id) {
        return steps(kind).stream()
                .filter(step -> step.id().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<String> blockers() {
        var view = view();
        return BundleGuards.all()
                .flatMap(guard -> guard.blockers(view).stream()
                        .map(blocker -> guard.name() + ": " + blocker.why() + " → " + blocker.next()))
                .distinct()
                .toList();
    }

    private void running(String version) {
        facts = UpgradeExample.at(version).wanted().facts();
    }

    private HostStock everything(String without) {
        var packages = contents().items().stream().map(item -> "package " + HostStock.pathOf(item));
        var images = contents().images().stream()
                .filter(image -> !image.name().equals(without))
                .map(image -> "image " + image.name() + " " + image.root().digest());
        return HostStock.parse(
                Stream.concat(packages, images).collect(Collectors.joining("\n", "runtime\nindexed\n", "")));
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    void aRestorePushesTheImagesOfItsWorkloadsAlthoughTheManifestLacksThem(boolean inPlace) {
        var bundle = Objects.requireNonNull(manifest.packageSources().bundle());
        manifest = manifest.toBuilder()
                .packageSources(manifest.packageSources()
                        .with(new PackageSources.Bundle(
                                bundle.file(), "", bundle.systems(), bundle.architectures(), List.of(), Map.of())))
                .build();
        if (inPlace) {
            running(TARGET);
        }
        var backup =
                Backup.ofSnapshot("demo", "b", "").kubernetesVersion(TARGET).build();
        var objects = new SnapshotObjects(
                "", "", "", List.of(), List.of(), Set.of(), true, Set.of(WEB, OLD_PROXY, "example.com/other:1"));
        var identity = new Identity(List.of(), List.of(), List.of(), List.of());
        var lineage = new Lineage(identity, Optional.empty(), false, Optional.empty());
        var point = new RestorePoint(
                backup,
                1,
                Optional.empty(),
                List.of(),
                Optional.of(objects),
                lineage,
                EncryptionChoice.DISABLED,
                Optional.empty());

        var steps = Operations.of(RunKind.RESTORE).outline(point.addedTo(view())).stages().stream()
                .flatMap(stage -> stage.lanes().stream())
                .flatMap(lane -> lane.steps().stream());

        assertThat(steps.filter(step -> step.id().equals("w-1/PushImages")))
                .singleElement()
                .extracting(step -> step.inputs().get("IMAGES"))
                .asString()
                .contains(WEB)
                .doesNotContain(OLD_PROXY, "other");
    }

    @Test
    void anInstallPushesOneReleaseInsteadOfConfiguringRepositories() {
        assertThat(Planner.plan(RunKind.APPLY, view()).blockers()).isEmpty();
        assertThat(steps(RunKind.APPLY))
                .extracting(PlannedStep::id)
                .containsSubsequence(
                        "w-1/PushPackages", "w-1/InstallContainerd", "w-1/PushImages", "w-1/InstallKubernetes")
                .noneMatch(id -> id.endsWith("/ConfigureRepositories") || id.endsWith("/PruneBundle"));
        assertThat(step(RunKind.APPLY, "w-1/PushPackages").inputs().get("PACKAGES"))
                .contains("kubelet_" + TARGET)
                .doesNotContain("kubelet_1.35");
        assertThat(step(RunKind.APPLY, "w-1/PushImages").inputs().get("IMAGES"))
                .contains(WEB, "kube-proxy:v" + TARGET)
                .doesNotContain("etcd", "v1.35");
        assertThat(step(RunKind.APPLY, "cp-2/PushImages").inputs().get("IMAGES"))
                .contains("etcd", "kube-apiserver:v" + TARGET);
    }

    @Test
    void anUpgradeFirstPushesEveryReleaseAndLastRemovesThoseItPassed() {
        running("1.34.4");
        stock = HostStock.parse("runtime\nimage " + OLD_PROXY + " sha256:old");

        for (var kind : List.of(RunKind.UPGRADE, RunKind.APPLY)) {
            var names = steps(kind).stream().map(PlannedStep::name).toList();
            assertThat(names.subList(0, 8)).containsOnly("PushPackages", "PushImages");
            assertThat(names.indexOf("PruneBundle")).isGreaterThan(names.lastIndexOf("UpgradeKubelet"));
            assertThat(step(kind, "cp-1/PushPackages").inputs().get("PACKAGES"))
                    .contains("kubelet_1.35.4", "kubelet_" + TARGET);
            assertThat(step(kind, "w-1/PushPackages").inputs().get("PACKAGES")).doesNotContain("kubelet_1.35.4");
            assertThat(step(kind, "w-1/PushImages").inputs().get("IMAGES")).contains("kube-proxy:v1.35.4");
            assertThat(step(kind, "w-1/PruneBundle").inputs().get("IMAGES"))
                    .contains(OLD_PROXY, "kube-proxy:v1.35.4")
                    .doesNotContain(TARGET, WEB);
        }
    }

    @Test
    void onlyAMissingImageIsPushedAgainAndIsOtherwiseDrift() {
        running(TARGET);
        versions = List.of(TARGET);
        stock = everything(WEB);

        assertThat(steps(RunKind.RECONCILE))
                .filteredOn(step -> step.name().startsWith("Push"))
                .hasSize(4)
                .allMatch(step -> step.inputs().get("IMAGES").equals(WEB));
        assertThat(Operations.of(RunKind.RECONCILE).outline(view()).findings())
                .anyMatch(finding -> finding.what().contains("image " + WEB + " is missing"));
    }

    @Test
    void aManifestWithoutABundleRemovesWhatHostsHaveOfIt() {
        running(TARGET);
        stock = everything("");
        manifest = manifest.toBuilder()
                .packageSources(manifest.packageSources().with(null))
                .build();

        assertThat(steps(RunKind.APPLY))
                .extracting(PlannedStep::id)
                .containsSubsequence("w-1/ConfigureRepositories", "w-1/PruneBundle");
        assertThat(step(RunKind.APPLY, "w-1/PruneBundle").inputs()).containsEntry("LEAVES_BUNDLE", "true");
    }

    @Test
    void thePlanNamesTheDistributionsPackagesThatAHostLacks() {
        stock = HostStock.parse("lacks iptables\nlacks ethtool");
        assertThat(step(RunKind.APPLY, "w-1/PushPackages").reason())
                .contains("from the bundle: iptables", "from the host's repositories: ethtool");

        stock = HostStock.parse("lacks ethtool\nunavailable ethtool");
        assertThat(blockers())
                .singleElement()
                .asString()
                .startsWith("BundleDistributionPackages")
                .contains("reach: ethtool →");
    }

    @ParameterizedTest
    @CsvSource({"1.34.4, 1.36.3, 1.35.4", "1.35.4, 1.35.4, 1.36.3"})
    void aBundleOfAnotherVersionIsRefusedWithTheFlagThatCoversThePath(String running, String bundled, String absent) {
        running(running);
        versions = List.of(bundled);

        assertThat(blockers())
                .singleElement()
                .asString()
                .contains(
                        "is for Kubernetes " + bundled + ", but the run needs " + absent,
                        "bundle create --from " + running);
    }

    @ParameterizedTest
    @CsvSource({"APPLY, true, false", "RECONCILE, false, false", "APPLY, false, true"})
    void onlyARunThatMayChangeSomethingNeedsTheBundlesFile(RunKind kind, boolean planOnly, boolean blocked) {
        running(TARGET);
        var standing =
                new Standing(kind, new Requester("1", "ana", planOnly, false), "", KnownCluster.NONE, false, "", false);
        var desired = new DesiredCluster(manifest, Example.COMPONENTS, files, RunOptions.NONE);
        var view = new BundleReader(null)
                .addedTo(ClusterView.of(desired, facts, OsCatalog.shipped()).inspecting(standing));

        var plan = Planner.plan(kind, view);

        assertThat(plan.blockers()).hasSize(blocked ? 1 : 0);
        assertThat(plan.warnings()
                        .toString()
                        .contains("not compared with the bundle, because /demo.bundle does not exist"))
                .isEqualTo(!blocked);
    }

    @Test
    void theProbeBeforeAnUpgradeUsesThePauseImageThatTheHostsHave() {
        running("1.34.4");
        var releases = KubernetesReleases.bundled();
        var containerd = new Containerd(Map.of(), false, releases.pauseImage(TARGET));
        var wanted = manifest.toBuilder()
                .containerRuntime(new ContainerRuntime(containerd))
                .build();

        assertThat(PodObserver.image(wanted, facts.api().nodes()))
                .isEqualTo(releases.pauseImage("1.34.4"))
                .isNotEqualTo(containerd.sandboxImage());
    }

    @Test
    void aBundleThatLacksAnAddonsImageIsRefused() {
        addon("image: example.com/new:2");

        assertThat(blockers())
                .singleElement()
                .asString()
                .startsWith("BundleComplete: the bundle lacks example.com/new:2 →");
    }

    @Test
    void aContainerThatIsAlwaysPulledIsRefused() {
        addon("image: '" + WEB + "', imagePullPolicy: Always");

        assertThat(blockers())
                .singleElement()
                .asString()
                .startsWith("BundlePullPolicy")
                .contains("Pod web");
    }

    private void addon(String container) {
        manifest = manifest.toBuilder()
                .addons(new Addons(true, Map.of(), "addons", List.of(), List.of()))
                .build();
        files = PackedAddons.of(Map.of(
                "web.yaml",
                "{apiVersion: v1, kind: Pod, metadata: {name: web, namespace: default}, spec: {containers: [{name: web, "
                        + container + "}]}}"));
    }

    @Test
    void anotherSystemOrArchitectureAndASmallDiskAreRefused() {
        facts = Example.facts(manifest, host -> Example.with(host, Example.ROCKY));
        assertThat(blockers()).singleElement().asString().contains("the host runs rocky-9", "add rocky-9 to");

        facts = Example.facts(manifest, host -> Example.with(host, Example.FLATCAR));
        assertThat(blockers()).singleElement().asString().contains("release binaries");

        facts = Example.facts(
                manifest,
                host -> Example.with(
                        host, host.machine().toBuilder().architecture("arm64").build()));
        assertThat(blockers()).singleElement().asString().contains("the host is arm64");

        facts = Example.facts(
                manifest,
                host -> Example.with(
                        host, host.machine().toBuilder().freeDiskMb(100).build()));
        assertThat(blockers()).isNotEmpty().allMatch(blocker -> blocker.startsWith("BundleDisk"));
    }

    @Test
    void machinesAreRefused() {
        var text = """
                apiVersion: kubeone.k8c.io/v1beta2
                kind: KubeOneCluster
                name: demo
                versions: {kubernetes: 1.36.3}
                cloudProvider: {hetzner: {}, external: true}
                controlPlane: {hosts: [{publicAddress: 192.0.2.11}]}
                dynamicWorkers: [{name: pool, replicas: 1, providerSpec: {operatingSystem: ubuntu, cloudProviderSpec: {serverType: cx23}}}]
                """;
        var machines =
                ManifestReader.of(text.getBytes(StandardCharsets.UTF_8)).read().manifest();

        assertThat(BundleGuards.ofManifest(machines, BundleFacts.NO_IMAGES))
                .singleElement()
                .extracting(Problem::why)
                .asString()
                .endsWith("would boot without the bundle: pool");
    }

    @Test
    void aChartContributesTheImagesThatItRendersExceptThoseOfItsTests() {
        var pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: %s, annotations: {%s}}, spec: {containers: [{name: c, image: '%s'}]}}";
        var chart = PackedAddons.of(Map.of(
                        "c/Chart.yaml",
                        """
    {apiVersion: v2, name: c, version: 1.0.0, kubeVersion: '>=1.36.0',
     dependencies: [{name: db, version: 1.0.0, alias: store}, {name: db, version: 1.0.0, alias: cache, condition: cache.on}]}
    """,
                        "c/values.yaml",
                        "{store: {name: store}, cache: {name: cache, 'on': false}}",
                        "c/charts/db/Chart.yaml",
                        "{apiVersion: v2, name: db, version: 1.0.0}",
                        "c/charts/db/templates/db.yaml",
                        pod.formatted(
                                "db",
                                "a: '{{ lookup \"v1\" \"Secret\" \"a\" \"b\" | len }}'",
                                "example.com/{{ .Values.name }}:1{{ .Values.none }}"),
                        "c/templates/NOTES.txt",
                        "image: [not YAML",
                        "c/templates/main.yaml",
                        pod.formatted("main", "", "nginx:{{ .Values.tag }}"),
                        "c/templates/hook.yaml",
                        pod.formatted("hook", "helm.sh/hook: pre-install", "example.com/hook"),
                        "c/templates/test.yaml",
                        pod.formatted("test", "helm.sh/hook: test", "example.com/test:1"),
                        "c/templates/vm.yaml",
                        "{apiVersion: x/v1, kind: Machine, metadata: {name: vm}, spec: {image: ubuntu-24.04}}"))
                .bytes();
        var release = new HelmRelease(
                "c",
                "",
                "https://charts.example.com",
                "1.0.0",
                "c",
                "default",
                false,
                false,
                "5m",
                List.of(new HelmRelease.HelmValues("", Map.of("tag", "1.29"))),
                null);
        var desired = DesiredCluster.of(
                manifest.toBuilder().helmReleases(List.of(release)).build(), Example.COMPONENTS);

        var needed = NeededImages.of(desired, any -> Optional.of(chart));

        assertThat(needed.names())
                .filteredOn(name -> !name.startsWith("registry.k8s.io/"))
                .containsExactly("docker.io/library/nginx:1.29", "example.com/hook:latest", "example.com/store:1", WEB);
        assertThat(needed.alwaysPulled()).containsExactly("Pod hook");
    }
}
