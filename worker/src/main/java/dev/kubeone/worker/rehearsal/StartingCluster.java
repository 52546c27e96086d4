package dev.kubeone.worker.rehearsal;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.catalog.releases.KubernetesReleases;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.manifest.Versions;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.simulation.JobTimes;
import dev.kubeone.simulation.SimulatedWorld;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.index.UnsetFeatures;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.DesiredCluster;
import dev.kubeone.steps.planner.Operations;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.Progress;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.steps.step.StepTime;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Installs the initial cluster of a rehearsal on simulated hosts by running the install steps sequentially. */
final class StartingCluster {
    /** Long enough for an install of any size to finish before the rehearsal starts. */
    private static final Duration BEFORE = Duration.ofDays(30);

    private final KubeOneCluster manifest;
    private final FileBundle files;
    private final Secrets secrets;
    private final Components components;
    private final Path directory;
    private final VirtualTime time;
    private final SimulatedWorld world;

    /**
     * Prepares the simulated hosts.
     *
     * @param manifest the cluster to install, at its initial version
     * @param startsAt the start time of the rehearsal
     */
    StartingCluster(
            KubeOneCluster manifest,
            FileBundle files,
            Secrets secrets,
            Components components,
            Path directory,
            Instant startsAt) {
        var opened = secrets.opened(manifest, files);
        this.manifest = opened.manifest();
        this.files = opened.files();
        this.secrets = secrets;
        this.components = components;
        this.directory = directory;
        this.time = new VirtualTime(startsAt.minus(BEFORE));
        this.world = new SimulatedWorld(directory.resolve("simulated"), time, JobTimes.OF_MODELS);
    }

    /** Returns the manifest with a different Kubernetes version. */
    static KubeOneCluster at(String version, KubeOneCluster manifest) {
        return manifest.toBuilder().versions(new Versions(version)).build();
    }

    /** @throws OperatorException if such a cluster could not have been installed */
    void install() {
        var catalog = OsCatalog.shipped();
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(true, "", ""),
                new HostObserver(world.hosts(), catalog, new StepClock(time)),
                services(),
                catalog,
                Notices.NONE);
        var facts = observe(look);
        if (KubernetesReleases.bundled().isUpgradeOnly(manifest.versions().kubernetes())) {
            // The guards refuse this release, but simulated hosts can run it.
            var desired = new DesiredCluster(manifest, components, files, RunOptions.NONE).resolvedWith(secrets);
            Operations.of(RunKind.INSTALL)
                    .outline(UnsetFeatures.settled(ClusterView.of(desired, facts, catalog)))
                    .stages()
                    .stream()
                    .flatMap(stage -> stage.lanes().stream())
                    .flatMap(lane -> lane.steps().stream())
                    .forEach(this::run);
            return;
        }
        var plan = look.plan(new PlanRequest(RunKind.INSTALL, manifest, files, facts, RunOptions.NONE));
        if (!plan.blockers().isEmpty()) {
            var blocker = plan.blockers().get(0);
            throw FailureKind.USAGE.error(
                    "create a simulated cluster with Kubernetes " + plan.kubernetesVersion(),
                    blocker.where(),
                    blocker.why(),
                    blocker.next());
        }
        plan.steps().forEach(this::run);
    }

    private ClusterFacts observe(ObservationActivitiesImpl look) {
        var hosts = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(new ApiRequest(manifest, hosts, RunKind.INSTALL, files, false, false, List.of()));
        return new ClusterFacts(hosts, api, FormerHosts.NONE);
    }

    private void run(PlannedStep step) {
        var input = StepInputBuilder.builder()
                .leftOut(List.of())
                .workers(List.of())
                .cluster(manifest.name())
                .runId("before")
                .fence(1)
                .step(step)
                .target(host(step))
                .controlPlanes(manifest.controlPlane().hosts())
                .files(files.named())
                .source(ObjectSource.of(step, manifest, files))
                .build();
        Steps.named(step.name()).run(new StepContext(input, services(), new Silent(time)));
    }

    /** Install steps do not probe URLs. */
    private StepServices services() {
        return new StepServices(
                world.hosts(),
                world.apis(),
                EncryptedBackups.in(directory),
                secrets,
                (url, service, api) -> {
                    throw new IllegalStateException("an install step unexpectedly requested " + url);
                },
                components);
    }

    private HostConfig host(PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }

    /**
     * Advances a node's components, as an interrupted run would have. An empty version leaves the component unchanged.
     */
    void move(HostConfig host, String controlPlane, String kubelet) {
        var address = HostAddresses.of(host);
        if (!controlPlane.isEmpty()) {
            world.changes().moveControlPlane(address, manifest.name(), controlPlane);
        }
        if (!kubelet.isEmpty()) {
            world.changes().moveKubelet(address, manifest.name(), kubelet);
        }
    }

    private record Silent(StepTime time) implements Progress {
        @Override
        public void line(@Nullable String line) {
            // The output of the initial install is discarded.
        }
    }
}
