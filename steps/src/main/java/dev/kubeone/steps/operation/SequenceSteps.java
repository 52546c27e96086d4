package dev.kubeone.steps.operation;

import dev.kubeone.steps.step.Step;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Registers the steps of a sequence that belong to no feature as they are created, so that they are listed only once.
 */
public final class SequenceSteps {
    private final List<Step<?>> steps = new ArrayList<>();

    public <S extends Step<?>> S add(S step) {
        steps.add(step);
        return step;
    }

    public Stream<Step<?>> stream() {
        return steps.stream();
    }
}
