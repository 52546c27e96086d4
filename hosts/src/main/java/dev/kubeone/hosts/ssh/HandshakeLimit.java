package dev.kubeone.hosts.ssh;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;

/** Ends a handshake with a host that accepts the connection and never responds. */
final class HandshakeLimit implements AutoCloseable {
    private static final long LEAST_WAIT_MS = 100;

    private final long beganAtNanos = System.nanoTime();
    private final Duration limit;
    private final Supplier<Duration> excluded;
    private final Runnable end;
    private final AtomicBoolean over = new AtomicBoolean();
    private volatile boolean exceeded;

    private HandshakeLimit(Duration limit, Supplier<Duration> excluded, Runnable end) {
        this.limit = limit;
        this.excluded = excluded;
        this.end = end;
    }

    /** @param excluded the time so far that is not the host's, such as a wait for the user to touch a FIDO key */
    static HandshakeLimit start(Duration limit, Supplier<Duration> excluded, Runnable end) {
        var started = new HandshakeLimit(limit, excluded, end);
        started.check();
        return started;
    }

    private void check() {
        var left = limit.plus(excluded.get()).minusNanos(System.nanoTime() - beganAtNanos);
        if (left.isNegative()) {
            if (!over.getAndSet(true)) {
                exceeded = true;
                end.run();
            }
        } else if (!over.get()) {
            CompletableFuture.delayedExecutor(Math.max(left.toMillis(), LEAST_WAIT_MS), TimeUnit.MILLISECONDS)
                    .execute(this::check);
        }
    }

    boolean exceeded() {
        return exceeded;
    }

    @Override
    public void close() {
        over.set(true);
    }
}
