package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Blocker;
import java.util.List;

/** A precondition of a run. It is pure, and reports everything that it finds. */
public interface Guard {
    /** Shown in blockers and read by scripts, so it never changes: {@code EnoughResources}. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Why the plan must not run; empty if it may. */
    default List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    /** What the operator should know, but does not block the run. */
    default List<String> warnings(ClusterView view) {
        return List.of();
    }

    /** @param where the host, or "" for the cluster */
    default Blocker blocker(String where, String why, String next) {
        return Blocker.of(name(), where, why, next);
    }

    default Blocker blocker(String where, Problem problem) {
        return blocker(where, problem.why(), problem.next());
    }
}
