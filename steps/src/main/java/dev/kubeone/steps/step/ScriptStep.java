package dev.kubeone.steps.step;

import dev.kubeone.steps.scripts.Script;
import java.util.Set;

/**
 * A step that runs a script on its host. For every step and variant, the variables that the script reads are checked
 * against its inputs before it runs on any host.
 */
public interface ScriptStep {

    /** @param variant an OS family or installation method; ignored by steps with a single script */
    default Script script(String variant) {
        return Script.of(getClass());
    }

    /**
     * Returns the record type of the script's environment. Defaults to the step's inputs; override it if some values
     * are known only at run time.
     */
    default Class<? extends Record> environment() {
        return ((Step<?>) this).inputType();
    }

    /** Returns the names of the secrets that the script may also receive. */
    default Set<String> secrets() {
        return Set.of();
    }

    /** Whether the script is read-only, so that a cancellation does not need to wait for it. */
    default boolean readOnly() {
        return false;
    }
}
