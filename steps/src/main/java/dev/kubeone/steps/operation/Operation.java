package dev.kubeone.steps.operation;

import dev.kubeone.model.plan.PlannedStep;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.nodes.Quarantine;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;

/**
 * How one kind of run is planned. Its {@link RunKind} has the title, role, confirmation, required facts and options. See docs/contributing/adding-an-operation.md.
 */
public interface Operation {
    List<Guard> guards(ClusterView view);

    /** Returns the group of all its phases, in their order. */
    Phase phases();

    default Completion completion(ClusterView view) {
        return Completion.CONVERGED;
    }

    /** Returns the stages with the needed steps, and the steps that are up to date. Has no side effects. */
    default Outline outline(ClusterView view) {
        return phases().outline(view);
    }

    /** Names the run in its plan and its summary, as a verb phrase. */
    default String action(RunKind kind, ClusterView view, List<PlannedStep> steps) {
        return kind.isOneOff() || kind.removesCluster()
                ? kind.verb() + " the cluster"
                : PlanAction.of(kind, view.version(), steps);
    }

    /** Returns the commands to suggest after a successful run, or none for the client's default. {@code FILE} is the manifest. */
    default List<String> next(ClusterView view) {
        return List.of();
    }

    /** Returns warnings that change while the cluster runs. They do not affect the plan's hash. */
    default List<String> notes(ClusterView view) {
        return List.of();
    }

    /** Whether the run changes nothing. */
    default boolean onlyReports(ClusterView view) {
        return false;
    }

    /** Whether the run may start on a cluster that is not adopted yet. It must then adopt it or keep its configuration. */
    default boolean acceptsForeignCluster(ClusterView view) {
        return onlyReports(view);
    }

    /** Whether the run may start while the cluster or its manifest has a release that can only be upgraded. */
    default boolean acceptsOldRelease(ClusterView view) {
        return onlyReports(view);
    }

    /** Returns the workers that the run skips from the start. The other methods receive the view without them. */
    default Quarantine quarantine(ClusterView view) {
        return Quarantine.none(view);
    }

    /** Returns the kind that labels the plan. */
    default RunKind planKind(RunKind requested, ClusterView view) {
        return requested;
    }
}
