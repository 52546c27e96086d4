package dev.kubeone.steps.record;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Optional;

/** Blocks a run while a run of another Temporal server has the cluster's lock. */
public final class ClusterLocked implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return Standing.of(view).filter(standing -> !standing.requester().planOnly()).stream()
                .flatMap(standing -> new ObservedRecord(view)
                        .otherRun().filter(other -> !other.mayTakeOver(standing.kind())).stream())
                .map(other -> new Blocker(
                        name(),
                        "",
                        locked(view, other),
                        "wait for it to finish, or have it canceled on that machine; if the machine is gone, the lock expires "
                                + RunLock.SILENCE.toMinutes() + " minutes after its last renewal",
                        FailureKind.HELD_BY_ANOTHER_RUN))
                .toList();
    }

    /**
     * Returns what a plan that is not blocked shows about another run's lock.
     *
     * @param onlyReports whether the run needs no lock
     */
    public static Optional<String> note(ClusterView view, boolean onlyReports) {
        return Standing.of(view)
                .flatMap(standing -> new ObservedRecord(view).otherRun().map(other -> {
                    if (!other.mayTakeOver(standing.kind())) {
                        return locked(view, other);
                    }
                    return (onlyReports ? "the next run" : "this run") + " takes over the lock of a run that "
                            + (other.silent()
                                    ? "has been silent for over " + RunLock.SILENCE.toMinutes() + " minutes"
                                    : "waits for an operator")
                            + ": " + other.lock().text();
                }));
    }

    private static String locked(ClusterView view, LockState other) {
        return view.manifest().name() + " is locked by another run: "
                + other.lock().text();
    }
}
