package dev.kubeone.activities.record;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.manifest.HostConfig;
import dev.kubeone.model.record.RunLock;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.model.run.StepState;
import dev.kubeone.model.tracking.LockClaim;
import dev.kubeone.steps.record.LockFiles;
import dev.kubeone.workflows.contract.FailureCodec;
import java.time.Clock;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The lock of one run, as a worker keeps it. It uses the wall clock, which also advances while the machine is suspended. */
final class HeldLock {
    private static final long RENEW_MS = 20_000;
    private static final long RETRY_MS = 3_000;

    /** How long a step has to take to be shown to other operators before the next regular renewal. */
    private static final long SETTLE_MS = 2_000;

    /** No other run takes the lock over within this time after a renewal. */
    private static final long SAFE_MS = RunLock.SILENCE.toMillis() / 2;

    private final LockClaim claim;
    private final LockFiles files;
    private final Clock clock;
    private final Set<Thread> steps = new HashSet<>();
    private final Object renewal = new Object();
    private final AtomicBoolean busy = new AtomicBoolean();
    private volatile List<HostConfig> responding;
    private volatile long confirmedAtMs;
    private volatile long attemptedAtMs;
    private volatile long changedAtMs;
    private volatile boolean waiting;
    private volatile @Nullable Failure loss;

    HeldLock(LockClaim claim, LockFiles files, Clock clock) {
        this.claim = claim;
        this.files = files;
        this.clock = clock;
        this.responding = claim.controlPlanes();
    }

    LockClaim claim() {
        return claim;
    }

    void takenOn(List<HostConfig> controlPlanes, long atMs) {
        responding = controlPlanes;
        confirmedAtMs = atMs;
        // The first renewal comes early, so that the lock names a step.
        attemptedAtMs = atMs - RENEW_MS + SETTLE_MS;
    }

    /**
     * Runs work that changes the cluster, and interrupts it if the lock is lost meanwhile. If no control plane responds, it
     * proceeds, because it cannot get further than the hosts allow.
     *
     * @throws ApplicationFailure if another run has taken the lock over
     */
    <R> R guarding(Supplier<R> work) {
        synchronized (steps) {
            steps.add(Thread.currentThread());
        }
        try {
            confirm();
            changedAtMs = clock.millis();
            return work.get();
        } catch (RuntimeException failed) {
            requireHeld();
            throw failed;
        } finally {
            leave();
        }
    }

    private void confirm() {
        if (needsConfirmation()) {
            var sinceMs = clock.millis();
            synchronized (renewal) {
                // The lanes of a stage start together, and one renewal serves them all.
                if (needsConfirmation() && (waiting || attemptedAtMs < sinceMs)) {
                    renew(lock -> lock.renewed(RunLock.State.WORKING, "", clock.millis()), false);
                }
            }
        }
        requireHeld();
    }

    private boolean needsConfirmation() {
        return loss == null && (waiting || clock.millis() - confirmedAtMs > SAFE_MS);
    }

    private void requireHeld() {
        var why = loss;
        if (why != null) {
            throw FailureCodec.encodeFinal(why);
        }
    }

    /** An interrupted thread could not report the loss. */
    private void leave() {
        synchronized (steps) {
            steps.remove(Thread.currentThread());
            if (loss != null) {
                var unused = Thread.interrupted();
            }
        }
        changedAtMs = clock.millis();
    }

    /** Returns whether the caller is to renew the lock now, and to call {@link #renewalEnded} afterwards. */
    boolean beginRenewal() {
        var now = clock.millis();
        var due = now - attemptedAtMs >= (now - confirmedAtMs > SAFE_MS ? RETRY_MS : RENEW_MS)
                || (changedAtMs > attemptedAtMs && now - changedAtMs >= SETTLE_MS);
        return due && busy.compareAndSet(false, true);
    }

    void renewalEnded() {
        attemptedAtMs = clock.millis();
        busy.set(false);
    }

    /** Renews the lock, and publishes what the run is doing. */
    void renew(RunStatus status) {
        var running = stepIn(StepState.RUNNING, status);
        // The text of a parked step's wait has its error, which is not for the hosts.
        var activity = running.map(step -> "at step " + step)
                .or(() -> stepIn(StepState.PARKED, status).map(step -> "waiting for a decision at step " + step))
                .orElse(status.waitingFor().isEmpty() ? "" : "waiting for " + status.waitingFor());
        synchronized (renewal) {
            var waits = status.state().waitsForPerson() && running.isEmpty() && !working();
            renew(
                    lock -> lock.renewed(
                            waits ? RunLock.State.WAITING : RunLock.State.WORKING, activity, clock.millis()),
                    waits);
        }
    }

    private static Optional<String> stepIn(StepState state, RunStatus status) {
        return status.steps().stream()
                .filter(step -> step.state() == state)
                .findFirst()
                .map(step -> step.host() + ": " + step.title());
    }

    /** Steps continue while the Temporal server is unavailable, and need the lock until they finish. */
    void renewIfWorking() {
        synchronized (renewal) {
            if (working()) {
                renew(lock -> lock.renewed(RunLock.State.WORKING, lock.activity(), clock.millis()), false);
            }
        }
    }

    private boolean working() {
        synchronized (steps) {
            return !steps.isEmpty();
        }
    }

    private void renew(UnaryOperator<RunLock> change, boolean waits) {
        if (loss != null) {
            return;
        }
        var beganAtMs = clock.millis();
        waiting = waits;
        var result = files.renew(claim, change);
        attemptedAtMs = clock.millis();
        responding = result.responded();
        if (result.displacedBy().isPresent()) {
            lose(result.displacedBy().get().displacement());
        } else if (result.held()) {
            confirmedAtMs = beganAtMs;
        } else if (responding.equals(claim.controlPlanes()) && !claim.kind().removesCluster()) {
            lose(RunLock.lost("the control planes were reset or reinstalled"));
        }
    }

    private void lose(Failure why) {
        synchronized (steps) {
            loss = why;
            steps.forEach(Thread::interrupt);
        }
    }

    /** Returns the failures. It does not wait for a control plane that was unreachable, whose lock counts as outdated. */
    List<Failure> release() {
        return files.release(responding.isEmpty() ? claim.controlPlanes() : responding, claim.run(), clock.millis());
    }
}
