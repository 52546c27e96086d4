package dev.kubeone.steps.workloads;

import dev.kubeone.model.manifest.UpgradeGates;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.ClusterApi;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;

/** A gate that waits until a Kubernetes Job from the manifest succeeds. Retrying the step recreates a failed Job. */
@Does(value = "run a Job", gate = true)
public final class CheckJob implements Step<CheckJob.Inputs> {
    /** Names used as labels are limited to 63 characters, and a number is appended. */
    private static final int NAME_LENGTH = 55;

    /** @param cronJob the CronJob that provides the Job template */
    public record Inputs(String name, String namespace, String cronJob, long limitSeconds) {}

    /** @param at the position in the plan as one word, such as "batch" */
    public Stream<PlannedStep> planned(ClusterView view, String at) {
        var gates = view.manifest().upgrade().gates();
        return gates.jobs().stream().flatMap(job -> planned(gates, job, at).stream());
    }

    private Optional<PlannedStep> planned(UpgradeGates gates, UpgradeGates.Job job, String at) {
        return Need.of(this, "required by the manifest")
                .title("run Job " + job.name())
                .inputs(new Inputs(job.name(), job.namespace(), job.fromCronJob(), gates.timeoutSeconds()))
                .timeoutSeconds(gates.timeoutSeconds() + 60)
                .attempts(1)
                .skippable()
                .after(job.name() + "/" + at)
                .planned();
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var gate = new Gate(inputs.name(), inputs.limitSeconds());
        // The Job's name, set after the first successful API call.
        var started = new AtomicReference<String>();
        gate.await(context, "inspect the Job: kubectl -n " + inputs.namespace() + " get jobs,pods", () -> {
            try (var api = context.api()) {
                var name = started.get();
                if (name == null) {
                    name = start(context, inputs, api);
                    started.set(name);
                }
                return obstacle(gate, inputs, api.jobs().find(inputs.namespace(), name));
            }
        });
        return new StepResult(true, "Job " + inputs.namespace() + "/" + started.get() + " succeeded", 0);
    }

    private static String start(StepContext context, Inputs inputs, ClusterApi api) {
        return api.jobs()
                .start(inputs.namespace(), inputs.cronJob(), name(context, inputs))
                .name();
    }

    private static Optional<String> obstacle(Gate gate, Inputs inputs, KubernetesJobRun job) {
        var place = "Job " + inputs.namespace() + "/" + job.name();
        return switch (job.state()) {
            case SUCCEEDED -> Optional.empty();
            case RUNNING -> Optional.of(place + " has not finished, " + job.says());
            case FAILED, NOT_YET ->
                throw gate.shut(
                        place + " has failed (" + job.says() + ")",
                        "kubectl -n " + inputs.namespace() + " logs job/" + job.name());
        };
    }

    /** The name is stable across attempts of this step in this run, so a restarted worker finds the same Job. */
    private static String name(StepContext context, Inputs inputs) {
        var place = context.input().step().id().replaceFirst("^[^/]+/CheckJob/?", "");
        var whole = context.input().runId() + "-" + (place.isEmpty() ? inputs.name() : place);
        var name = "gate-" + whole.toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9-]", "-");
        var hash = "-" + Integer.toHexString(whole.hashCode());
        return name.length() <= NAME_LENGTH ? name : name.substring(0, NAME_LENGTH - hash.length()) + hash;
    }
}
