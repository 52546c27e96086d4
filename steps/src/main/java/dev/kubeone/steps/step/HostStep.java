package dev.kubeone.steps.step;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.HostView;
import java.util.Optional;

/**
 * A step that is planned for each host.
 *
 * @param <I> its inputs
 */
public interface HostStep<I extends Record> extends Step<I> {

    /** The title that plans show: a verb phrase. */
    String title();

    /** What must be done on the host and why, or empty where it is already right. Pure. */
    Optional<PlannedStep> needed(ClusterView view, HostView host);

    /** Whether the host is to have what the step makes; else a plan does not say that it is right already. */
    default boolean wanted(ClusterView view, HostView host) {
        return true;
    }
}
