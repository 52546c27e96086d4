package dev.kubeone.steps.step;

import dev.kubeone.model.messages.StepResult;
import dev.kubeone.model.plan.StepKind;
import java.lang.reflect.ParameterizedType;
import java.util.Objects;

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

    default Does does() {
        return Objects.requireNonNull(getClass().getAnnotation(Does.class), () -> name() + " lacks @Does");
    }

    default String title() {
        return does().value();
    }

    /** The type argument of the class's first interface, which is this one or extends it. */
    @SuppressWarnings("unchecked") // that argument is I
    default Class<I> inputType() {
        return (Class<I>) ((ParameterizedType) getClass().getGenericInterfaces()[0]).getActualTypeArguments()[0];
    }

    default StepKind kind() {
        return does().gate() ? StepKind.GATE : StepKind.WORK;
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
