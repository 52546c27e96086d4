package dev.kubeone.activities.record;

import dev.kubeone.hosts.Hosts;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.record.RecordPlan;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.threads.Daemons;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.steps.record.LockFiles;
import dev.kubeone.steps.record.MarkFiles;
import java.time.Clock;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renews the locks of this task queue's open runs, also while they only wait. That is not an activity, because a run can wait for
 * days, and its history would grow. The claims are in the store, so that a worker that starts continues with them.
 */
public final class RunLocks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RunLocks.class);

    private final Hosts hosts;
    private final ClusterStore store;
    private final OpenRuns runs;
    private final Clock clock;
    private final Map<String, HeldLock> byRun = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer =
            Executors.newSingleThreadScheduledExecutor(new Daemons("cluster locks"));
    private final ExecutorService renewals = Executors.newCachedThreadPool(new Daemons("cluster locks"));

    /** @param execution Temporal's run ID */
    record Stored(LockClaim claim, String execution) {}

    public RunLocks(Hosts hosts, ClusterStore store, OpenRuns runs, Clock clock) {
        this.hosts = hosts;
        this.store = store;
        this.runs = runs;
        this.clock = clock;
    }

    public void start() {
        var unusedRenewing = timer.scheduleWithFixedDelay(this::renewDue, 1, 1, TimeUnit.SECONDS);
        var unusedAdopting = timer.scheduleWithFixedDelay(() -> renewals.execute(this::adopt), 0, 1, TimeUnit.MINUTES);
    }

    /** See {@link LockFiles#take}. */
    boolean take(LockClaim claim, RunLock.Holder holder, RecordPlan plan) {
        var now = clock.millis();
        var wanted = new RunLock(claim.epoch(), holder, RunLock.State.WORKING, "about to start", now);
        var reachable = claim.controlPlanes().stream()
                .filter(host -> plan.controlPlanes().contains(host.displayName()))
                .toList();
        var taken = files(claim).take(reachable, wanted, plan, claim.kind());
        if (taken.isEmpty()) {
            return false;
        }
        var held = new HeldLock(claim, files(claim), clock);
        held.takenOn(taken, now);
        byRun.put(claim.run(), held);
        logFailure(
                claim,
                () -> store.write(ClusterStore.Kind.LOCK, claim.cluster(), new Stored(claim, holder.execution())));
        return true;
    }

    /** See {@link HeldLock#guarding}. A run without a lock is not checked. */
    <R> R guarding(LockClaim claim, Supplier<R> work) {
        return claim.epoch() == 0 ? work.get() : held(claim).guarding(work);
    }

    void release(LockClaim claim) {
        var held = held(claim);
        byRun.remove(claim.run());
        held.release()
                .forEach(
                        failure -> LOG.warn("{}: could not release the lock: {}", claim.cluster(), failure.sentence()));
        logFailure(
                claim,
                () -> store.read(ClusterStore.Kind.LOCK, claim.cluster())
                        .filter(stored -> stored.claim().run().equals(claim.run()))
                        .ifPresent(own -> store.delete(ClusterStore.Kind.LOCK, claim.cluster())));
    }

    private HeldLock held(LockClaim claim) {
        return byRun.computeIfAbsent(claim.run(), any -> new HeldLock(claim, files(claim), clock));
    }

    private LockFiles files(LockClaim claim) {
        return new LockFiles(MarkFiles.on(hosts, claim.cluster()));
    }

    private void renewDue() {
        byRun.values().stream().filter(HeldLock::beginRenewal).forEach(held -> renewals.execute(() -> renew(held)));
    }

    private void renew(HeldLock held) {
        var claim = held.claim();
        try {
            runs.status(claim.cluster(), claim.run()).ifPresentOrElse(held::renew, () -> release(claim));
        } catch (RuntimeException e) {
            LOG.warn("{}: could not check the run that has the lock: {}", claim.cluster(), e.getMessage());
            logFailure(claim, held::renewIfWorking);
        } finally {
            held.renewalEnded();
        }
    }

    /** Continues with the claims of workers that may have stopped. A store can be shared with other Temporal servers. */
    private void adopt() {
        try {
            store.reencrypt();
            store.clusters(ClusterStore.Kind.LOCK).stream()
                    .flatMap(cluster -> store.read(ClusterStore.Kind.LOCK, cluster).stream())
                    .filter(stored -> !byRun.containsKey(stored.claim().run()))
                    .filter(stored -> runs.knows(stored.claim().cluster(), stored.execution()))
                    .forEach(stored -> held(stored.claim()));
        } catch (RuntimeException e) {
            LOG.warn("could not read the locks of open runs; will retry in a minute: {}", e.getMessage());
        }
    }

    /** The lock on the hosts does not depend on this. */
    private static void logFailure(LockClaim claim, Runnable work) {
        try {
            work.run();
        } catch (OperatorException e) {
            LOG.warn("{}: {}", claim.cluster(), e.getMessage());
        }
    }

    /** The locks stay on the hosts for the next worker. */
    @Override
    public void close() {
        timer.shutdownNow();
        renewals.shutdownNow();
    }
}
