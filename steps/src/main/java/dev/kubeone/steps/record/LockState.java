package dev.kubeone.steps.record;

import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.record.RunLock;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The newest lock on a cluster's hosts. A host that was unreachable can have an older one, or have missed the release.
 *
 * @param silent whether no host has seen a renewal for {@link RunLock#SILENCE}
 */
public record LockState(RunLock lock, boolean silent) {
    public static Optional<LockState> of(Stream<Marks> hosts) {
        var copies = hosts.flatMap(
                        marks -> marks.lock().map(lock -> new LockState(lock, marks.lockIsSilent())).stream())
                .toList();
        return copies.stream()
                .map(LockState::lock)
                .max(Comparator.comparingLong(RunLock::epoch)
                        .thenComparing(lock -> lock.state() == RunLock.State.RELEASED)
                        .thenComparingLong(RunLock::renewedAtMs))
                .map(newest -> new LockState(
                        newest, copies.stream().allMatch(copy -> copy.silent || copy.lock.epoch() < newest.epoch())));
    }

    public boolean released() {
        return lock.state() == RunLock.State.RELEASED;
    }

    public boolean mayTakeOver(RunKind kind) {
        return mayTakeOver(kind, lock, silent);
    }

    /** A run that waits for an operator, perhaps because etcd is lost, must not delay the rescue. */
    static boolean mayTakeOver(RunKind kind, RunLock lock, boolean silent) {
        return silent || (kind.rescuesEtcd() && lock.state() == RunLock.State.WAITING);
    }
}
