package dev.kubeone.steps.step;

/**
 * A script that is planned for each host that needs it.
 *
 * @param <I> its inputs
 */
public interface HostScript<I extends Record> extends HostStep<I>, ScriptStep<I> {}
