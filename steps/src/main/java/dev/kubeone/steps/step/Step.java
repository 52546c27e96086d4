package dev.kubeone.steps.step;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.StepKind;
import java.lang.reflect.ParameterizedType;

/**
 * One retryable unit of work.
 *
 * <p>Obligations: running it twice is the same as running it once; everything it needs is in its inputs; a host or cluster
 * that is already right is left alone and the result says so.
 *
 * @param <I> its inputs: a nested record {@code Inputs}, whose components are the variables of its script, see
 *     {@link InputCodec}
 */
public interface Step<I extends Record> {

    /**
     * Its activity type, and a part of job IDs and stored plans. A step's class can therefore not be renamed;
     * {@code StepContractTest} lists the names.
     */
    default String name() {
        return getClass().getSimpleName();
    }

    /** The type argument with which the class implements {@link HostStep} or {@link ClusterStep}, its first interface. */
    @SuppressWarnings("unchecked") // that argument is I
    default Class<I> inputType() {
        return (Class<I>) ((ParameterizedType) getClass().getGenericInterfaces()[0]).getActualTypeArguments()[0];
    }

    /** Whether it makes something, or changes nothing and holds what comes after it. */
    default StepKind kind() {
        return StepKind.WORK;
    }

    /**
     * Touches the world.
     *
     * @throws dev.kubeone.model.failure.OperatorException with a kind that says whether trying again may help
     */
    StepResult run(StepContext context, I inputs);

    /**
     * The same with the inputs of the context's planned step.
     *
     * @throws IllegalStateException if it was planned without one of them
     */
    default StepResult run(StepContext context) {
        return run(context, context.inputs(inputType()));
    }
}
