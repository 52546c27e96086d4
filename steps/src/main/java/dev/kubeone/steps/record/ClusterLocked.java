package dev.kubeone.steps.record;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.plan.Blocker;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Blocks a run while a run of another Temporal server has the cluster's lock, or a control plane renews its certificates. */
public final class ClusterLocked implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        return Stream.concat(otherRun(view), renewals(view)).toList();
    }

    private Stream<Blocker> renewals(ClusterView view) {
        return Stream.concat(view.controlPlanes().stream(), view.leaving().stream())
                .distinct()
                .filter(host -> RecordCheck.RECORD.of(host).renewing())
                .map(host -> new Blocker(
                        name(),
                        host.name(),
                        "the upkeep timer is renewing the host's certificates",
                        "run the command again in a few minutes; journalctl -u control-plane-upkeep on the host shows the progress",
                        FailureKind.HELD_BY_ANOTHER_RUN));
    }

    private Stream<Blocker> otherRun(ClusterView view) {
        return Standing.of(view).filter(standing -> !standing.requester().planOnly()).stream()
                .flatMap(standing -> new ObservedRecord(view)
                        .otherRun().filter(other -> !other.mayTakeOver(standing.kind())).stream())
                .map(other -> new Blocker(
                        name(),
                        "",
                        locked(view, other),
                        "wait for it to finish, or have it canceled on that machine; if the machine is gone, the lock expires "
                                + RunLock.SILENCE.toMinutes() + " minutes after its last renewal",
                        FailureKind.HELD_BY_ANOTHER_RUN));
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
