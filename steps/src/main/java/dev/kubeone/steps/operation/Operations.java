package dev.kubeone.steps.operation;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.addons.DeployMetricsServer;
import dev.kubeone.steps.hooks.DrainHooks;
import dev.kubeone.steps.step.Step;
import java.util.Arrays;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Looks up operations by run kind and steps by name. */
public final class Operations {
    /** Initialized on first use, so that {@link #of} can report a missing operation. */
    private static final class Steps {
        static final Map<String, Step<?>> BY_NAME =
                known().collect(Collectors.toUnmodifiableMap(Step::name, Function.identity(), (one, same) -> one));
    }

    private Operations() {}

    /** Finds the class by naming convention, so a new kind of run needs no registration. */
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

    /** Every step of every sequence, and the hooks; shared steps appear more than once. */
    public static Stream<Step<?>> steps() {
        return Stream.concat(
                Arrays.stream(RunKind.values())
                        .flatMap(kind -> of(kind).sequence().steps()),
                DrainHooks.steps());
    }

    /**
     * Returns {@link #steps}, the step that records a marker, and steps that appear only in plans of older versions.
     */
    public static Stream<Step<?>> known() {
        return Stream.concat(steps(), Stream.of(new RecordCompletion("", ""), new DeployMetricsServer()));
    }

    /** @throws OperatorException of kind USAGE if the step is unknown because a different version created the plan */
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
