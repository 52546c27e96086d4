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

    /** Returns the planned step with its reason, or empty if the host is up to date. Has no side effects. */
    Optional<PlannedStep> needed(ClusterView view, HostView host);

    /** Whether the step applies to this host. If not, the plan does not list it as up to date. */
    default boolean wanted(ClusterView view, HostView host) {
        return true;
    }

    /** Returns why the node must be drained while the step runs, if it must. */
    default Optional<String> drainReason(ClusterView view, HostView host) {
        return Optional.empty();
    }
}
