package dev.kubeone.steps.hooks;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Need;
import dev.kubeone.steps.step.Step;
import dev.kubeone.steps.step.StepContext;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * One hook for one node.
 *
 * @param operation the verb of the run, such as "patch"
 * @param timeoutSeconds the limit for all repetitions together
 */
public record HookCall(
        String name, Hooks.Point point, String operation, String node, int timeoutSeconds, int intervalSeconds) {

    <I extends Record> PlannedStep planned(Step<I> step, HostView host, String what, I inputs) {
        return Need.of(step, host, what)
                .title("run " + point + " hook " + name)
                .inputs(inputs)
                .timeoutSeconds(timeoutSeconds + 60)
                .attempts(1)
                .skippable()
                .interruptible()
                .after(point + "/" + name)
                .planned()
                .orElseThrow();
    }

    /** Returns the hook's variables, without the prefix KUBEONE_. Names reach a hook in no other way. */
    static Map<String, String> variables(StepContext context, HookCall call) {
        return Map.of(
                "CLUSTER", context.input().cluster(),
                "HOST", context.input().step().host(),
                "NODE", call.node(),
                "OPERATION", call.operation(),
                "HOOK", call.point().name());
    }

    /**
     * Repeats the hook while it reports "not yet".
     *
     * @param attempt receives the remaining time, and returns the hook's reason to wait, or empty if it succeeded
     */
    void repeat(StepContext context, Function<Duration, Optional<String>> attempt) {
        var progress = context.progress();
        var time = progress.time();
        var deadline = time.now().plusSeconds(timeoutSeconds);
        while (true) {
            progress.line("running hook " + name);
            var waiting = attempt.apply(Duration.between(time.now(), deadline));
            if (waiting.isEmpty()) {
                return;
            }
            var next = time.now().plusSeconds(intervalSeconds);
            if (!next.isBefore(deadline)) {
                throw failed(
                        "it still reports not yet at its limit of " + timeoutSeconds + " s: " + waiting.get(),
                        "fix the cause");
            }
            // This form of line lets a cancellation interrupt the step.
            progress.line("kubeone: waiting for hook " + name + ": " + waiting.get());
            time.pause(Duration.between(time.now(), next));
            if (Thread.currentThread().isInterrupted()) {
                throw FailureKind.RUNTIME.error("run hook " + name, "", "the wait was interrupted", "retry");
            }
        }
    }

    OperatorException failed(String why, String next) {
        return FailureKind.WAITING_FOR_DECISION.error(
                "run " + point + " hook " + name, "", why, next + ", then retry; or skip the step");
    }
}
