package dev.kubeone.steps.rotation;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import java.util.List;
import java.util.Optional;

/** Blocks the first phase of a run while objects in the cluster depend on the credential that it stops using. */
public final class NoDependents implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return problem(view)
                .filter(any -> !view.options(RunKind.RotateOptions.class).force())
                .stream()
                .map(problem -> blocker("", problem.why(), problem.next() + "; to continue regardless, pass --force"))
                .toList();
    }

    public static Optional<Problem> problem(ClusterView view) {
        return view.inspected(Dependents.class).flatMap(Dependents::problem);
    }
}
