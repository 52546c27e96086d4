package dev.kubeone.steps.step;

import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.addons.objects.Components;
import dev.kubeone.steps.hosts.HostAddresses;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.SnapshotStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** What a running step may use. */
public final class StepContext {
    private final StepInput input;
    private final StepServices services;
    private final Progress progress;

    public StepContext(StepInput input, StepServices services, Progress progress) {
        this.input = input;
        this.services = services;
        this.progress = progress;
    }

    public StepInput input() {
        return input;
    }

    /**
     * The inputs of the planned step, files that came with the manifest in place of the references to them.
     *
     * @throws IllegalStateException if the step was planned without one of them
     */
    public <I extends Record> I inputs(Class<I> type) {
        return InputCodec.read(
                type,
                input.step().inputs(),
                input.files()::resolve,
                input.step().id());
    }

    /** Who decided during the run that the step is forced, or "". */
    public String forcedBy() {
        return input.step().inputs().getOrDefault(PlannedStep.FORCE, "");
    }

    public Progress progress() {
        return progress;
    }

    /** Where snapshots of etcd are kept. */
    public SnapshotStore snapshots() {
        return services.snapshots();
    }

    /** Resolves references to secrets. Ask only when the value is needed at once. */
    public Secrets secrets() {
        return services.secrets();
    }

    /** Makes the objects of all that runs beside Kubernetes. */
    public Components components() {
        return services.components();
    }

    /** Asks URLs. */
    public WebProbe web() {
        return services.web();
    }

    /** The session with the step's host. */
    public HostSession session() {
        return session(input.target());
    }

    public HostSession session(HostConfig host) {
        return services.hosts().session(HostAddresses.of(host));
    }

    /** The cluster's API through one of its control planes. Close it. */
    public ClusterApi api() {
        return services.apis().connect(input.controlPlanes());
    }

    /** The cluster's API through one of these control planes. Close it. */
    public ClusterApi api(List<HostConfig> through) {
        return services.apis().connect(through);
    }

    /** Runs a script as the host's job of this step. */
    public StepResult runJob(Script script, Record environment) {
        return runJob(script, environment, Map::of);
    }

    /** The same with secrets, which are asked for only if it really starts. */
    public StepResult runJob(Script script, Record environment, Supplier<Map<String, Secret>> secrets) {
        var step = input.step();
        var job = new Job(
                jobId(),
                step.name(),
                script.text(),
                InputCodec.write(environment),
                secrets,
                input.fence(),
                input.cluster(),
                Duration.ofSeconds(step.policy().timeoutSeconds()));
        var report = new ScriptReport();
        var result = session().runJob(job, line -> {
            report.line(line);
            progress.line(line);
        });
        result.tail().forEach(report::line);
        if (!result.succeeded()) {
            throw report.failure(step, result.exitCode(), result.tail(), progress.log());
        }
        var message = result.recorded() ? "already completed" : report.summary();
        return new StepResult(report.changed(), message, result.took().toMillis());
    }

    /** The id of the step's job on the host: the same for every attempt of this step in this run. */
    private String jobId() {
        return (input.runId() + "-" + input.step().id()).replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
