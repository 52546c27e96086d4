package dev.kubeone.steps.bundle;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.Problem;
import dev.kubeone.steps.record.Standing;
import java.util.List;
import java.util.Optional;

/** A run needs its bundle. A plan or a drift report, such as that of a pull request, can do without. */
final class BundleIntact implements Guard {

    @Override
    public List<Blocker> blockers(ClusterView view) {
        return problem(view).filter(any -> !optional(view)).map(problem -> blocker("", problem)).stream()
                .toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        return problem(view)
                .filter(any -> optional(view))
                .map(problem ->
                        "the hosts' packages and images were not compared with the bundle, because " + problem.why())
                .stream()
                .toList();
    }

    private static Optional<Problem> problem(ClusterView view) {
        return view.inspected(BundleFacts.class).flatMap(BundleFacts::problem);
    }

    private static boolean optional(ClusterView view) {
        return view.inspected(BundleReader.Absent.class).isPresent()
                && Standing.of(view)
                        .filter(standing -> standing.requester().planOnly()
                                || (standing.kind().repairsDrift()
                                        && view.desired().options().fix().isEmpty()))
                        .isPresent();
    }
}
