package dev.kubeone.steps.step;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.steps.scripts.Script;
import java.util.Set;

/**
 * A step that runs a script on its host. For every step and variant, the variables that the script reads are checked
 * against its inputs before it runs on any host.
 *
 * @param <I> its inputs, which are the variables of the script
 */
public interface ScriptStep<I extends Record> extends Step<I> {
    /** Inputs that select the script of an OS family, which runs before the one for all hosts. */
    interface OfFamily {
        String family();
    }

    @Override
    default StepResult run(StepContext context, I inputs) {
        return context.runJob(script(inputs instanceof OfFamily host ? host.family() : ""), inputs);
    }

    /** @param variant an OS family or installation method; ignored by steps with a single script */
    default Script script(String variant) {
        var own = OfFamily.class.isAssignableFrom(inputType()) ? Script.of(getClass(), variant) : Script.of(getClass());
        return own.withThoseOf(getClass());
    }

    /**
     * Returns the record type of the script's environment. Defaults to the step's inputs; override it if some values
     * are known only at run time.
     */
    default Class<? extends Record> environment() {
        return inputType();
    }

    /** Returns the names of the secrets that the script may also receive. */
    default Set<String> secrets() {
        return Set.of();
    }
}
