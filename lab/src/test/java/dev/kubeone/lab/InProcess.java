package dev.kubeone.lab;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.kubernetes.TunnelledApis;
import dev.kubeone.activities.notices.Notices;
import dev.kubeone.activities.observe.ObservationActivitiesImpl;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.ssh.SshHosts;
import dev.kubeone.hosts.ssh.SshOptions;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.facts.ClusterFacts;
import dev.kubeone.model.facts.FormerHosts;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.ApiRequest;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.ObjectSource;
import dev.kubeone.model.messages.PlanRequest;
import dev.kubeone.model.messages.RunOptions;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Observes real hosts, creates plans and runs steps in this process, without a Temporal server or a worker. */
final class InProcess implements AutoCloseable {
    private final String cluster;
    private final FileBundle addons = PackedAddons.of(Checkout.LAB.resolveSibling("addons"));
    private final Hosts hosts;
    private final StepServices services;
    private final List<String> said = new CopyOnWriteArrayList<>();

    InProcess(String cluster, Path folder) {
        this.cluster = cluster;
        hosts = new SshHosts(SshOptions.withKnownHosts(folder.resolve("known_hosts")));
        services = new StepServices(
                hosts,
                new TunnelledApis(hosts),
                EncryptedBackups.in(folder),
                Secrets.WITHOUT_KEY,
                new DirectWeb(),
                new Components(new HelmTemplates()));
    }

    /** Parses the manifest and switches it to the pod network in the addons directory, whose image is on the hosts. */
    KubeOneCluster manifest(String text) {
        return ManifestReader.of(text.replace("flannel: {}", "external: {}").getBytes(StandardCharsets.UTF_8))
                .named(cluster)
                .read()
                .manifest();
    }

    Plan plan(RunKind kind, KubeOneCluster manifest) {
        return plan(kind, manifest, RunOptions.NONE);
    }

    Plan plan(RunKind kind, KubeOneCluster manifest, RunOptions options) {
        var look = new ObservationActivitiesImpl(
                WorkerFacts.silent(false, "test", ""),
                new HostObserver(hosts, OsCatalog.shipped()),
                services,
                OsCatalog.shipped(),
                Notices.NONE);
        var seen = manifest.hosts().stream()
                .map(host -> look.observeHost(new HostRequest(manifest, host)))
                .toList();
        var api = look.observeApi(new ApiRequest(manifest, seen, kind, addons, false, false, List.of()));
        return look.plan(
                new PlanRequest(kind, manifest, addons, new ClusterFacts(seen, api, FormerHosts.NONE), options));
    }

    /** @param run the run ID; a finished step is not started again in the same run */
    StepResult run(KubeOneCluster manifest, PlannedStep step, String run, long fence) {
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster(cluster)
                .runId(run)
                .fence(fence)
                .step(step)
                .target(target(manifest, step))
                .controlPlanes(manifest.controlPlane().hosts())
                .source(ObjectSource.of(step, manifest, addons))
                .build();
        return Steps.named(step.name()).run(new StepContext(input, services, this::hear));
    }

    /** Returns all progress messages that steps have reported. */
    List<String> said() {
        return said;
    }

    private void hear(String line) {
        if (line != null) {
            said.add(line);
        }
    }

    private static HostConfig target(KubeOneCluster manifest, PlannedStep step) {
        return manifest.hosts().stream()
                .filter(host -> host.displayName().equals(step.host()))
                .findFirst()
                .orElseGet(manifest::leader);
    }

    @Override
    public void close() {
        hosts.close();
    }
}
