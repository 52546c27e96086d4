package dev.kubeone.steps.hooks;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.Hooks;
import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.HostView;
import dev.kubeone.steps.step.Does;
import dev.kubeone.steps.step.InputFamily;
import dev.kubeone.steps.step.ScriptStep;
import dev.kubeone.steps.step.StepContext;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/** Runs a script hook on the host of a drained node. An interrupted hook runs again, so it must be idempotent. */
@Does("run a hook")
public final class RunHook implements ScriptStep<RunHook.Inputs> {
    private static final String NOT_YET = "not yet: ";

    public record Inputs(HookCall call, String script) {}

    public record Environment(String script, long leftSeconds, InputFamily kubeone) {}

    PlannedStep planned(HostView host, HookCall call, Hooks.Hook hook) {
        return call.planned(
                this, host, "script " + Sha256.hex(hook.script()).substring(0, 12), new Inputs(call, hook.script()));
    }

    @Override
    public Class<Environment> environment() {
        return Environment.class;
    }

    @Override
    public StepResult run(StepContext context, Inputs inputs) {
        var variables = new InputFamily(HookCall.variables(context, inputs.call()));
        var result = new AtomicReference<>(new StepResult(false, "", 0));
        inputs.call().repeat(context, left -> {
            try {
                result.set(context.runJob(
                        script(""), new Environment(inputs.script(), Math.max(1, left.toSeconds()), variables)));
                return Optional.empty();
            } catch (OperatorException e) {
                if (!e.failure().why().startsWith(NOT_YET)) {
                    throw e;
                }
                return Optional.of(e.failure().why().substring(NOT_YET.length()));
            }
        });
        return Objects.requireNonNull(result.get());
    }
}
