package dev.kubeone.worker.metrics;

import dev.kubeone.model.facts.ComponentFacts;
import dev.kubeone.model.facts.HostFacts;
import dev.kubeone.model.messages.FindingsRequest;
import dev.kubeone.model.messages.HostRequest;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.steps.updates.UpdatesCheck;
import dev.kubeone.workflows.contract.FleetActivities;
import dev.kubeone.workflows.contract.RunEnd;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.Timer;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/** Records metrics for this worker's activities, runs and observations, without affecting them. */
public final class WorkMetrics extends WorkerInterceptorBase {
    private final MeterRegistry registry;
    private final Map<String, AtomicLong> values = new ConcurrentHashMap<>();

    public WorkMetrics(Metrics metrics) {
        this.registry = metrics.registry();
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new Activities(next);
    }

    @Override
    public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
        return new Runs(next);
    }

    private void ended(String type, String outcome, Timer.Sample began) {
        began.stop(Timer.builder("kubeone.step.attempt")
                .description("Step and observation attempts, by outcome")
                .tags("step", type, "outcome", outcome)
                .register(registry));
    }

    private void observed(HostRequest request, HostFacts host) {
        var tags = Tags.of(
                "cluster", request.manifest().name(), "host", request.host().displayName());
        UpdatesCheck.UPDATES
                .rebootRequired(host)
                .ifPresent(required -> set(
                        "kubeone.host.reboot.required",
                        "Whether a host needed a reboot when this worker last observed it",
                        tags,
                        required ? 1 : 0));
        var seconds = host.components().certificatesHoldSeconds();
        if (host.reachable() && seconds != ComponentFacts.UNKNOWN) {
            set(
                    "kubeone.certificate.end.timestamp",
                    "Earliest certificate expiration time on a host",
                    tags,
                    now() + seconds);
        }
    }

    private void found(FindingsRequest request) {
        var cluster = Tags.of("cluster", request.manifest().name());
        set(
                "kubeone.drift.findings",
                "Number of findings in this worker's last drift check",
                cluster,
                request.findings().size());
        set("kubeone.drift.looked.timestamp", "Time of this worker's last drift check", cluster, now());
    }

    private static long now() {
        return System.currentTimeMillis() / 1000;
    }

    private void set(String name, String description, Tags tags, long value) {
        values.computeIfAbsent(name + tags, key -> {
                    var held = new AtomicLong();
                    Gauge.builder(name, held, AtomicLong::doubleValue)
                            .description(description)
                            .baseUnit(name.endsWith("timestamp") ? "seconds" : null)
                            .tags(tags)
                            .register(registry);
                    return held;
                })
                .set(value);
    }

    private final class Activities extends ActivityInboundCallsInterceptorBase {
        private String type = "";

        Activities(ActivityInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public void init(ActivityExecutionContext context) {
            type = context.getInfo().getActivityType();
            super.init(context);
        }

        @Override
        public ActivityOutput execute(ActivityInput input) {
            var began = Timer.start(registry);
            var outcome = "failed";
            try {
                var output = super.execute(input);
                outcome = output.getResult() instanceof StepResult result && !result.changed() ? "unchanged" : "done";
                seen(input.getArguments(), output.getResult());
                return output;
            } catch (ApplicationFailure failure) {
                outcome = FleetActivities.UNCHANGED.equals(failure.getType()) ? "unchanged" : outcome;
                throw failure;
            } finally {
                ended(type, outcome, began);
            }
        }

        private void seen(Object[] arguments, Object result) {
            var asked = arguments.length == 0 ? null : arguments[0];
            if (asked instanceof HostRequest request && result instanceof HostFacts host) {
                observed(request, host);
            } else if (asked instanceof FindingsRequest request) {
                found(request);
            }
        }
    }

    /** Counts finished runs. A workflow's metrics scope reports nothing during replay. */
    private static final class Runs extends WorkflowInboundCallsInterceptorBase {
        Runs(WorkflowInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public WorkflowOutput execute(WorkflowInput input) {
            try {
                var output = super.execute(input);
                if (output.getResult() instanceof RunStatus status) {
                    count(status);
                }
                return output;
            } catch (ApplicationFailure failure) {
                RunEnd.status(failure).ifPresent(Runs::count);
                throw failure;
            }
        }

        private static void count(RunStatus status) {
            var tags = Map.of(
                    "cluster",
                    status.cluster(),
                    "kind",
                    status.kind().verb(),
                    "outcome",
                    status.state().name().toLowerCase(Locale.ROOT));
            Workflow.getMetricsScope().tagged(tags).counter("kubeone_runs").inc(1);
        }
    }
}
