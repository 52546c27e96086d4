package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.transport.TransportException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The shared SSH connection to an address. Connects on first use and reconnects after a failure. */
final class SshConnection implements Shell, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(SshConnection.class);

    /**
     * Stays below the default sshd limit of ten sessions per connection (MaxSessions), leaving some for the operator.
     */
    private static final int SESSIONS = 8;

    private final Semaphore sessions = new Semaphore(SESSIONS, true);

    private final AtomicInteger running = new AtomicInteger();
    private final Semaphore ended = new Semaphore(0, true);
    private final Set<PortForward> tunnels = ConcurrentHashMap.newKeySet();
    private final HostAddress address;
    private final SshDialer dialer;
    private final Executor threads;
    private final CountDownLatch closed;
    private @Nullable CompletableFuture<SSHClient> dialled;
    private volatile long usedAtNanos = System.nanoTime();
    private volatile boolean carriesOthers;

    SshConnection(HostAddress address, SshDialer dialer, Executor threads, CountDownLatch closed) {
        this.address = address;
        this.dialer = dialer;
        this.threads = threads;
        this.closed = closed;
    }

    @Override
    public HostAddress address() {
        return address;
    }

    @Override
    public Channel open(String commandLine) {
        return ExecChannel.open(this, threads, commandLine);
    }

    Semaphore sessions() {
        return sessions;
    }

    /** Records that a session was opened. */
    void granted() {
        running.incrementAndGet();
    }

    /** Records that a session was closed. */
    void released() {
        usedAtNanos = System.nanoTime();
        running.decrementAndGet();
        sessions.release();
        if (ended.hasQueuedThreads()) {
            ended.release();
        }
    }

    /**
     * Waits up to one second for a session to close, or 100 ms if none is open.
     *
     * @return whether a session was open
     */
    boolean awaitEndOfSession() {
        var any = running.get() > 0;
        try {
            return ended.tryAcquire(any ? 1000 : 100, TimeUnit.MILLISECONDS) || any;
        } catch (InterruptedException e) {
            throw Failures.interrupted(address, "waiting for a free session", e);
        }
    }

    /** The tunnels that are closed with this connection. */
    Set<PortForward> tunnels() {
        return tunnels;
    }

    /** Returns the connected client. Concurrent callers share the result of one connection attempt. */
    SSHClient client() {
        try {
            return dialled().get();
        } catch (InterruptedException e) {
            throw Failures.interrupted(address, "connecting", e);
        } catch (ExecutionException e) {
            if (e.getCause() instanceof HostException failure) {
                throw new HostException(failure.kind(), failure.host(), failure.getMessage(), failure.next(), failure);
            }
            throw new IllegalStateException("connecting to " + Failures.where(address) + " failed unexpectedly", e);
        }
    }

    /** Marks this as a bastion connection, which is in use even if it has no sessions. */
    SshConnection carryingOthers() {
        carriesOthers = true;
        return this;
    }

    /** Disconnects if the connection has been idle for the given time. The next use reconnects. */
    void closeIfIdle(Duration idle) {
        CompletableFuture<SSHClient> last;
        synchronized (this) {
            if (carriesOthers
                    || dialled == null
                    || !dialled.isDone()
                    || !tunnels.isEmpty()
                    || sessions.availablePermits() < SESSIONS
                    || System.nanoTime() - usedAtNanos < idle.toNanos()) {
                return;
            }
            last = dialled;
            dialled = null;
        }
        if (!last.isCompletedExceptionally()) {
            disconnect(last.join());
        }
    }

    /** Opens a channel. */
    @FunctionalInterface
    interface Opener<T> {
        T open(SSHClient client) throws IOException;
    }

    /**
     * Opens a channel, reconnecting once if the connection is broken. This is safe because nothing runs on the host
     * before the channel is open.
     */
    <T> T opened(Opener<T> opener) throws IOException {
        usedAtNanos = System.nanoTime();
        var client = client();
        try {
            return opener.open(client);
        } catch (IOException | IllegalStateException e) {
            checkInterrupt(e);
            if (!isBroken(client, e)) {
                throw e;
            }
            drop(client);
            return opener.open(client());
        }
    }

    private void checkInterrupt(Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof InterruptedException interrupt) {
                throw Failures.interrupted(address, "opening a session", interrupt);
            }
        }
    }

    /**
     * Distinguishes a broken connection from a refusal by the host. A channel can see a socket reset before the client
     * is marked as disconnected, in which case the socket error is a cause of the sshj exception.
     */
    private static boolean isBroken(SSHClient client, Throwable failure) {
        for (var cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof TransportException
                    || (cause instanceof IOException && !(cause instanceof SSHException))) {
                return true;
            }
        }
        return !client.isConnected();
    }

    private synchronized CompletableFuture<SSHClient> dialled() {
        if (closed.getCount() == 0) {
            throw Failures.closed(address);
        }
        if (dialled == null || (dialled.isDone() && !lives(dialled))) {
            dialled = CompletableFuture.supplyAsync(() -> dialer.dial(address), threads);
        }
        return dialled;
    }

    synchronized boolean isOpen() {
        return dialled != null && dialled.isDone() && lives(dialled);
    }

    private static boolean lives(CompletableFuture<SSHClient> dialled) {
        if (dialled.isCompletedExceptionally()) {
            return false;
        }
        var client = dialled.join();
        return client.isConnected() && client.isAuthenticated();
    }

    /** Discards a broken connection, unless it has already been replaced. */
    private void drop(SSHClient broken) {
        synchronized (this) {
            if (dialled != null && !dialled.isCompletedExceptionally() && dialled.getNow(null) == broken) {
                dialled = null;
            }
        }
        disconnect(broken);
    }

    @Override
    public void close() {
        tunnels.forEach(PortForward::close);
        CompletableFuture<SSHClient> last;
        synchronized (this) {
            last = dialled;
            dialled = null;
        }
        if (last != null) {
            var unused = last.thenAccept(this::disconnect);
        }
    }

    private void disconnect(SSHClient client) {
        try {
            client.disconnect();
        } catch (IOException e) {
            LOG.debug("{}: error closing the connection: {}", address.name(), e.toString());
        }
    }
}
