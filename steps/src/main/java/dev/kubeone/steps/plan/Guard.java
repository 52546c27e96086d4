package dev.kubeone.steps.plan;

import dev.kubeone.model.plan.Blocker;
import java.util.List;

/** A precondition of a run. A guard has no side effects and reports every problem that it finds. */
public interface Guard {
    /** Shown in blockers and read by scripts, so it never changes: {@code EnoughResources}. */
    default String name() {
        return getClass().getSimpleName();
    }

    /** Returns the reasons why the plan must not run, if any. */
    default List<Blocker> blockers(ClusterView view) {
        return List.of();
    }

    /** Returns problems that do not block the run. */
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
