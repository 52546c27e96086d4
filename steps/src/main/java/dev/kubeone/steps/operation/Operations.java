package dev.kubeone.steps.operation;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.addons.DeployMetricsServer;
import dev.kubeone.steps.step.Step;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The operation of each kind of run, and every step by its name. */
public final class Operations {
    /** Initialised on first use, so that {@link #of} can report a missing operation. */
    private static final class Steps {
        static final Map<String, Step<?>> BY_NAME =
                known().collect(Collectors.toUnmodifiableMap(Step::name, Function.identity(), (one, same) -> one));
    }

    private Operations() {}

    /** Found by name, so that a new kind of run needs no line here. */
    public static Operation of(RunKind kind) {
        var name = Operation.class.getPackageName() + "." + kind.verb() + "." + kind.typePrefix() + "Operation";
        try {
            return Class.forName(name)
                    .asSubclass(Operation.class)
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException | ClassCastException e) {
            throw new IllegalStateException(kind + " needs the public class " + name + " that implements Operation", e);
        }
    }

    /** Every step of every sequence; shared steps appear more than once. */
    public static Stream<Step<?>> steps() {
        return Arrays.stream(RunKind.values())
                .flatMap(kind -> of(kind).sequence().steps());
    }

    /** Those, the step that records a marker, and steps that only plans of older versions have. */
    public static Stream<Step<?>> known() {
        return Stream.concat(steps(), Stream.of(new RecordCompletion("", ""), new DeployMetricsServer()));
    }

    /** @throws OperatorException of kind USAGE for a name of no step: the plan was made by another version */
    public static Step<?> step(String name) {
        var step = Steps.BY_NAME.get(name);
        if (step == null) {
            throw new OperatorException(
                    FailureKind.USAGE,
                    "run step " + name,
                    "",
                    "the step is unknown to this worker because the plan was created by a different version",
                    "run a worker of that version, or cancel and start again");
        }
        return step;
    }
}
