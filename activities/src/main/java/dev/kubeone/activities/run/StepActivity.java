package dev.kubeone.activities.run;

import dev.kubeone.catalog.os.OsCatalog;
import dev.kubeone.hosts.HostException;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.messages.StepInput;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.hosts.HostFailures;
import dev.kubeone.steps.observe.HostObserver;
import dev.kubeone.steps.plan.Fault;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.planner.Steps;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepClock;
import dev.kubeone.steps.step.StepContext;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.steps.step.StepTime;
import dev.kubeone.workflows.contract.FailureCodec;
import io.temporal.activity.Activity;
import io.temporal.activity.DynamicActivity;
import io.temporal.common.converter.EncodedValues;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the step that the activity type identifies. */
@SuppressWarnings("try") // heartbeats are held, not used
public final class StepActivity implements DynamicActivity {
    private final StepServices services;
    private final RunLogs logs;
    private final StepTime time;
    private final HostOutages absences = new HostOutages();
    private final Set<String> startingNode =
            Steps.all().filter(step -> step.does().startsNode()).map(Step::name).collect(Collectors.toSet());
    private final Set<String> needingNode =
            Steps.all().filter(step -> step.does().needsNode()).map(Step::name).collect(Collectors.toSet());

    /** @param time the clock that steps use to wait */
    public StepActivity(StepServices services, RunLogs logs, StepTime time) {
        this.services = services;
        this.logs = logs;
        this.time = time;
    }

    @Override
    public Object execute(EncodedValues arguments) {
        var input = opened(arguments.get(0, StepInput.class));
        var execution = Activity.getExecutionContext();
        var type = execution.getInfo().getActivityType();
        try (var log = logs.open(input)) {
            var onHost = !input.step().host().equals(PlannedStep.CLUSTER);
            var diagnosis = new StepDiagnosis(
                    () -> onHost ? faults(input.target(), log) : List.of(),
                    needingNode.contains(type),
                    input.step().mayInterrupt() || startingNode.contains(type),
                    time);
            var progress = new ActivityProgress(log, time, diagnosis);
            log.line("attempt " + execution.getInfo().getAttempt() + " of "
                    + input.step().title());
            try (var alive =
                    Heartbeats.of(execution, () -> progress.sign(input.step().id()), () -> mayStop(type, progress))) {
                var context = new StepContext(
                        input,
                        services,
                        progress,
                        host -> onHost && host.equals(input.target()) ? diagnosis.current() : faults(host, log));
                return run(type, context, diagnosis, log);
            }
        }
    }

    private StepInput opened(StepInput input) {
        try {
            return services.secrets().opened(input);
        } catch (OperatorException e) {
            throw FailureCodec.encode(placed(e.failure(), input), null);
        }
    }

    /** A fault can quote a log of the host, so its text is redacted. */
    private List<Fault> faults(HostConfig host, RunLogs.Log log) {
        return new HostObserver(services.hosts(), OsCatalog.shipped(), new StepClock(time))
                .diagnose(host).stream()
                        .map(fault -> new Fault(
                                fault.id(),
                                fault.kind(),
                                new Problem(
                                        log.line(fault.problem().why()),
                                        fault.problem().next())))
                        .toList();
    }

    /**
     * A script keeps running on its host after an interrupt, so it is only abandoned while it is not making changes.
     */
    private static boolean mayStop(String type, ActivityProgress progress) {
        return !(Steps.named(type) instanceof ScriptStep<?> script)
                || script.does().readOnly()
                || progress.scriptWaits();
    }

    private StepResult run(String type, StepContext context, StepDiagnosis diagnosis, RunLogs.Log log) {
        try {
            var started = System.nanoTime();
            var result =
                    timed(new ReconnectingStep(context, absences).run(Steps.named(type)), System.nanoTime() - started);
            log.line("done: " + result.message());
            return result;
        } catch (HostException e) {
            var failure = HostFailures.of(context.input().step().title(), e);
            if (e.kind() == HostException.Kind.TIMED_OUT) {
                failure = diagnosis.explained(failure);
            }
            logFailed(failure, e, log);
            // The step has already waited for the host, unless the worker is shutting down.
            throw e.kind() == HostException.Kind.UNREACHABLE
                            && !Thread.currentThread().isInterrupted()
                    ? FailureCodec.encodeFinal(failure)
                    : FailureCodec.encode(failure, null);
        } catch (OperatorException e) {
            var failure = placed(diagnosis.explained(e.failure()), context.input());
            logFailed(failure, e, log);
            throw FailureCodec.encode(failure, null);
        }
    }

    /** Steps that only call the Kubernetes API have no host command to time, so their whole duration is used. */
    private static StepResult timed(StepResult result, long nanos) {
        return result.hostMs() > 0
                ? result
                : new StepResult(
                        result.changed(), result.message(), TimeUnit.NANOSECONDS.toMillis(nanos), result.warnings());
    }

    /** Uses the step's host as the location if the failure has none. */
    private static Failure placed(Failure failure, StepInput input) {
        return failure.where().isEmpty()
                ? new Failure(failure.kind(), failure.what(), input.step().host(), failure.why(), failure.next())
                : failure;
    }

    private static void logFailed(Failure failure, RuntimeException cause, RunLogs.Log log) {
        log.line("failed: " + failure.sentence());
        // Omit the cause's message, which may contain data that was redacted from the failure.
        log.line("cause: " + cause.getClass().getSimpleName());
    }
}
