package dev.kubeone.steps.step;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;

/**
 * A host step that no observed difference requires. An operation plans it through methods of its own.
 *
 * @param <I> its inputs
 */
public interface RequestedStep<I extends Record> extends HostStep<I> {
    @Override
    default Optional<PlannedStep> needed(ClusterView view, HostView host) {
        return Optional.empty();
    }
}
