package dev.kubeone.steps.step;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import java.util.List;
import java.util.Optional;

/**
 * A step that is planned once for the cluster.
 *
 * @param <I> its inputs
 */
public interface ClusterStep<I extends Record> extends Step<I> {

    /** Returns the planned step with its reason, or empty if the cluster is up to date. Has no side effects. */
    Optional<PlannedStep> needed(ClusterView view);

    /** Like {@link #needed}, for steps that may be planned once for each of several subjects. */
    default List<PlannedStep> all(ClusterView view) {
        return needed(view).stream().toList();
    }

    /** Whether the step applies to this cluster. If not, the plan does not list it as up to date. */
    default boolean wanted(ClusterView view) {
        return true;
    }
}
