package dev.kubeone.steps.step;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.StepKind;
import java.lang.reflect.ParameterizedType;

/**
 * A retryable unit of work.
 *
 * <p>A step must be idempotent and take everything it needs from its inputs. If the host or cluster is up to date, it
 * must change nothing and report that in its result. If an observed difference requires it, it is a {@link HostStep} or a
 * {@link ClusterStep}. Otherwise a phase requests it through a method of its own.
 *
 * @param <I> the inputs: a nested record {@code Inputs} whose components are the script's variables; see {@link
 *     InputCodec}
 */
public interface Step<I extends Record> {

    /**
     * Its activity type, and a part of job IDs and stored plans. A step's class can therefore not be renamed;
     * {@code StepContractTest} lists the names.
     */
    default String name() {
        return getClass().getSimpleName();
    }

    /** The title that plans show: a verb phrase. */
    String title();

    /** The type argument of the class's first interface: this one, {@link HostStep} or {@link ClusterStep}. */
    @SuppressWarnings("unchecked") // that argument is I
    default Class<I> inputType() {
        return (Class<I>) ((ParameterizedType) getClass().getGenericInterfaces()[0]).getActualTypeArguments()[0];
    }

    /** Whether the step makes changes, or is a gate that blocks later steps. */
    default StepKind kind() {
        return StepKind.WORK;
    }

    /** Whether the step can succeed only while its host runs pods. It then stops waiting once that is impossible. */
    default boolean needsNode() {
        return false;
    }

    /** Whether the step makes its host a node, whose services are not expected to run before it ends. */
    default boolean startsNode() {
        return false;
    }

    /**
     * Runs the step.
     *
     * @throws dev.kubeone.model.failure.OperatorException whose kind indicates whether a retry may help
     */
    StepResult run(StepContext context, I inputs);

    /**
     * Runs the step with the inputs from the context.
     *
     * @throws IllegalStateException if an input is missing from the plan
     */
    default StepResult run(StepContext context) {
        return run(context, context.inputs(inputType()));
    }
}
