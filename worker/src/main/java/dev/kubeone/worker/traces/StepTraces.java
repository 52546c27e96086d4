package dev.kubeone.worker.traces;

import dev.kubeone.model.messages.StepInput;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.ActivityInfo;
import io.temporal.common.converter.EncodedValues;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;

/**
 * Creates a span for each attempt of a step or observation. All spans of a run share one trace across workers. The
 * trace ID is the run ID without dashes.
 */
public final class StepTraces extends WorkerInterceptorBase {
    private static final int SPAN_ID_DIGITS = 16;

    private final Tracer tracer;

    public StepTraces(OpenTelemetry telemetry) {
        this.tracer = telemetry.getTracer("dev.kubeone.worker");
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return new Calls(next);
    }

    private static Context runOf(ActivityInfo info) {
        var trace = info.getWorkflowRunId().replace("-", "");
        var run = SpanContext.createFromRemoteParent(
                trace, trace.substring(0, SPAN_ID_DIGITS), TraceFlags.getSampled(), TraceState.getDefault());
        return Context.root().with(Span.wrap(run));
    }

    private final class Calls extends ActivityInboundCallsInterceptorBase {
        private ActivityInfo info;

        Calls(ActivityInboundCallsInterceptor next) {
            super(next);
        }

        @Override
        public void init(ActivityExecutionContext context) {
            info = context.getInfo();
            super.init(context);
        }

        @Override
        @SuppressWarnings("try") // the scope is held, not used
        public ActivityOutput execute(ActivityInput input) {
            var span = span(input.getArguments());
            try (var current = span.makeCurrent()) {
                return super.execute(input);
            } catch (RuntimeException failure) {
                // The message is in the run's status, so the span only records the exception type.
                span.setStatus(StatusCode.ERROR, failure.getClass().getSimpleName());
                throw failure;
            } finally {
                span.end();
            }
        }

        private Span span(Object[] arguments) {
            var span = tracer.spanBuilder(info.getActivityType())
                    .setParent(runOf(info))
                    .setAttribute("temporal.workflow.id", info.getWorkflowId())
                    .setAttribute("temporal.workflow.run_id", info.getWorkflowRunId())
                    .setAttribute("temporal.activity.attempt", (long) info.getAttempt())
                    .startSpan();
            if (arguments.length > 0 && arguments[0] instanceof EncodedValues values) {
                var step = values.get(0, StepInput.class);
                span.updateName(step.step().title())
                        .setAttribute("kubeone.cluster", step.cluster())
                        .setAttribute("kubeone.step", step.step().id())
                        .setAttribute("host.name", step.step().host());
            }
            return span;
        }
    }
}
