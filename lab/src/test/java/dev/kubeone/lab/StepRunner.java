package dev.kubeone.lab;

import dev.kubeone.activities.backup.EncryptedBackups;
import dev.kubeone.activities.kubernetes.TunnelledApis;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.helm.HelmTemplates;
import dev.kubeone.hosts.Hosts;
import dev.kubeone.hosts.ssh.SshHosts;
import dev.kubeone.hosts.ssh.SshOptions;
import dev.kubeone.manifests.reading.ManifestReader;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.NamedFiles;
import dev.kubeone.model.messages.StepInputBuilder;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStepBuilder;
import dev.kubeone.model.plan.StepKind;
import dev.kubeone.model.plan.StepPolicy;
import dev.kubeone.model.plan.Subject;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

/** Runs single steps in this process against real hosts, as a worker would. */
public final class StepRunner implements AutoCloseable {
    private final String cluster;
    private final KubeOneCluster manifest;
    private final Hosts hosts;
    private final BackupStore snapshots;
    private final List<String> said = new CopyOnWriteArrayList<>();

    public StepRunner(String cluster, Path manifest, Path folder) {
        this.cluster = cluster;
        this.manifest = read(manifest);
        this.hosts = new SshHosts(SshOptions.withKnownHosts(folder.resolve("known_hosts")));
        this.snapshots = EncryptedBackups.in(folder);
    }

    /** @param host the host's display name, or "cluster" */
    public StepResult run(Step<?> step, String host, Map<String, String> inputs) {
        var planned = PlannedStepBuilder.builder()
                .after(List.of())
                .kind(StepKind.usualFor(step.name()))
                .subject(Subject.ofHost(host))
                .differences(List.of())
                .id(host + "/" + step.name())
                .name(step.name())
                .host(host)
                .title("")
                .reason("")
                .inputs(inputs)
                .policy(new StepPolicy(300, 1, true, false))
                .build();
        var target = manifest.hosts().stream()
                .filter(each -> each.displayName().equals(host))
                .findFirst()
                .orElseGet(manifest::leader);
        var input = StepInputBuilder.builder()
                .workers(List.of())
                .files(NamedFiles.NONE)
                .leftOut(List.of())
                .cluster(cluster)
                .runId("testrun1")
                .fence(System.currentTimeMillis())
                .step(planned)
                .target(target)
                .controlPlanes(manifest.controlPlane().hosts())
                .build();
        return step.run(new StepContext(
                input,
                new StepServices(
                        hosts,
                        new TunnelledApis(hosts),
                        snapshots,
                        Secrets.WITHOUT_KEY,
                        new DirectWeb(),
                        new Components(new HelmTemplates())),
                this::hear));
    }

    /** Returns the progress messages that steps have reported since the last call to {@link #forget}. */
    public List<String> said() {
        return said;
    }

    public void forget() {
        said.clear();
    }

    private void hear(String line) {
        if (line != null) {
            said.add(line);
        }
    }

    private static KubeOneCluster read(Path file) {
        try {
            return ManifestReader.of(Files.readAllBytes(file))
                    .named(file.toString())
                    .read()
                    .manifest();
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + file, e);
        }
    }

    @Override
    public void close() {
        hosts.close();
    }
}
