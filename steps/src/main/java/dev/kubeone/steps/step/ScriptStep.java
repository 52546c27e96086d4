package dev.kubeone.steps.step;

import dev.kubeone.steps.scripts.Script;
import java.util.Set;

/**
 * A step whose work on its host is a script. What the script reads is compared with what it gets, for every step and every
 * variant, before any host runs it.
 */
public interface ScriptStep {

    /** @param variant an OS family or a way to install; steps with one script for all ignore it */
    default Script script(String variant) {
        return Script.of(getClass());
    }

    /** The record that the script gets as its environment: the step's inputs, unless some of it is known at run time only. */
    default Class<? extends Record> environment() {
        return ((Step<?>) this).inputType();
    }

    /** The names of the secrets that the script gets besides, some of them perhaps only. */
    default Set<String> secrets() {
        return Set.of();
    }

    /** Whether the script changes nothing, so that a cancel need not wait for its end. */
    default boolean onlyLooks() {
        return false;
    }
}
