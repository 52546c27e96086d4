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

    /** The title that plans show: a verb phrase. */
    String title();

    /** What must be done on the cluster and why, or empty where it is already right. Pure. */
    Optional<PlannedStep> needed(ClusterView view);

    /** The same where one step of its name may be needed for each of several things. */
    default List<PlannedStep> all(ClusterView view) {
        return needed(view).stream().toList();
    }

    /** Whether the cluster is to have what the step makes; else a plan does not say that it is there already. */
    default boolean wanted(ClusterView view) {
        return true;
    }
}
