package dev.kubeone.steps.hooks;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.kubernetes.pods.KubernetesJobRun;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Runs a hook as a Kubernetes Job. A Job that reports "not yet" is deleted and created again. */
@Does("run a hook as a Job")
public final class RunHookJob implements Step<RunHookJob.Inputs> {

    /** @param cronJob the CronJob that provides the Job template */
    public record Inputs(HookCall call, String namespace, String cronJob) {}

    PlannedStep planned(HostView host, HookCall call, Hooks.Hook hook) {
        var what = "Job from CronJob " + hook.namespace() + "/" + hook.fromCronJob();
        return call.planned(this, host, what, new Inputs(call, hook.namespace(), hook.fromCronJob()));
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        inputs.call().repeat(context, left -> attempt(context, inputs, left));
        return new StepResult(true, "the Job succeeded", 0);
    }

    private static Optional<String> attempt(StepContext context, Inputs inputs, Duration limit) {
        var last = new AtomicReference<@Nullable KubernetesJobRun>();
        try {
            context.progress().await("hook " + inputs.call().name(), limit, () -> {
                var job = poll(context, inputs, last.get());
                last.set(job);
                return job.state() == KubernetesJobRun.State.RUNNING
                        ? Optional.of("Job " + job.name() + " has not finished, " + job.says())
                        : Optional.empty();
            });
        } catch (OperatorException e) {
            throw e.failure().kind().retryable() && !Thread.currentThread().isInterrupted()
                    ? inputs.call().failed(e.failure().why(), "run kubectl -n " + inputs.namespace() + " get jobs,pods")
                    : e;
        }
        var job = Objects.requireNonNull(last.get());
        if (job.state() == KubernetesJobRun.State.FAILED) {
            throw inputs.call()
                    .failed(
                            "Job " + inputs.namespace() + "/" + job.name() + " has failed (" + job.says() + ")",
                            "run kubectl -n " + inputs.namespace() + " logs job/" + job.name());
        }
        return job.state() == KubernetesJobRun.State.NOT_YET ? Optional.of(job.says()) : Optional.empty();
    }

    private static KubernetesJobRun poll(StepContext context, Inputs inputs, @Nullable KubernetesJobRun started) {
        try (var api = context.api()) {
            var job = started == null
                    ? api.jobs()
                            .startHook(
                                    inputs.namespace(),
                                    inputs.cronJob(),
                                    name(context, inputs),
                                    variables(context, inputs))
                    : api.jobs().find(inputs.namespace(), started.name());
            if (job.state() == KubernetesJobRun.State.NOT_YET) {
                api.jobs().delete(inputs.namespace(), job.name());
            }
            return job;
        }
    }

    private static Map<String, String> variables(StepContext context, Inputs inputs) {
        var variables = new TreeMap<String, String>();
        HookCall.variables(context, inputs.call()).forEach((name, value) -> variables.put("KUBEONE_" + name, value));
        return variables;
    }

    /** Stable across the attempts of this step in this run, and short enough for a label. */
    private static String name(StepContext context, Inputs inputs) {
        var hook = inputs.call().name();
        var unique = Sha256.hex(
                context.input().runId() + "/" + context.input().step().id());
        return "hook-" + hook.substring(0, Math.min(hook.length(), 36)) + "-" + unique.substring(0, 12);
    }
}
