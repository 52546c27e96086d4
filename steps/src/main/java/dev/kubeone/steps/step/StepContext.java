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
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.scripts.Script;
import dev.kubeone.steps.secrets.Secrets;
import dev.kubeone.steps.snapshots.BackupStore;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;

/** The inputs and services available to a running step. */
public final class StepContext {
    private final StepInput input;
    private final StepServices services;
    private final Progress progress;
    private final Function<HostConfig, List<Fault>> faults;

    /** For a step outside a run, whose host is not diagnosed. */
    public StepContext(StepInput input, StepServices services, Progress progress) {
        this(input, services, progress, host -> List.of());
    }

    public StepContext(
            StepInput input, StepServices services, Progress progress, Function<HostConfig, List<Fault>> faults) {
        this.faults = faults;
        this.input = input;
        this.services = services;
        this.progress = progress;
    }

    public StepInput input() {
        return input;
    }

    /**
     * Returns the planned inputs, with file references replaced by the file contents.
     *
     * @throws IllegalStateException if an input is missing from the plan
     */
    public <I extends Record> I inputs(Class<I> type) {
        return InputCodec.read(
                type,
                input.step().inputs(),
                input.files()::resolve,
                input.step().id());
    }

    /** Returns who forced the step during the run, or "". */
    public String forcedBy() {
        return input.step().inputs().getOrDefault(PlannedStep.FORCE, "");
    }

    public Progress progress() {
        return progress;
    }

    /** Observes a host, and returns what keeps it from working as a node. */
    public List<Fault> faults(HostConfig host) {
        return faults.apply(host);
    }

    public BackupStore backups() {
        return services.backups();
    }

    /** Resolves secret references. Resolve a value only immediately before use. */
    public Secrets secrets() {
        return services.secrets();
    }

    /** Renders components and addons. */
    public Components components() {
        return services.components();
    }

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

    /** Connects to the API through a control plane host. The caller must close the connection. */
    public ClusterApi api() {
        return services.apis().connect(input.controlPlanes());
    }

    /** Connects to the API through one of these hosts. The caller must close the connection. */
    public ClusterApi api(List<HostConfig> through) {
        return services.apis().connect(through);
    }

    /** Runs a script as this step's job on the host. */
    public StepResult runJob(Script script, Record environment) {
        return runJob(script, environment, Job.NO_SECRETS);
    }

    /** Runs a script with secrets, which are resolved only if the job actually starts. */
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

    /** Returns the job ID on the host, which is stable across attempts of this step in this run. */
    public String jobId() {
        return (input.runId() + "-" + input.step().id()).replaceAll("[^A-Za-z0-9.-]", "-");
    }
}
