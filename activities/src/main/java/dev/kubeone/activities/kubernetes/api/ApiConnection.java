package dev.kubeone.activities.kubernetes.api;

import dev.kubeone.hosts.Tunnel;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;

/**
 * A client for one API server behind an SSH tunnel. A worker's steps share it, because creating a client costs more
 * than most requests. It is closed after a connection failure or when idle.
 */
public final class ApiConnection {
    private static final long IDLE_NANOS = Duration.ofMinutes(2).toNanos();
    private static final int UNAUTHORIZED = 401;

    private final KubernetesClient client;
    private final Tunnel tunnel;
    private int users;
    private long lastUsed = System.nanoTime();
    private boolean broken;
    private boolean closed;

    public ApiConnection(KubernetesClient client, Tunnel tunnel) {
        this.client = client;
        this.tunnel = tunnel;
    }

    public KubernetesClient client() {
        return client;
    }

    /** Returns whether the connection is usable. If so, the caller must call {@link #release()} once. */
    public synchronized boolean acquire() {
        if (broken || closed) {
            return false;
        }
        users++;
        return true;
    }

    public synchronized void release() {
        users--;
        lastUsed = System.nanoTime();
        closeIfUnwanted();
    }

    /** An error response does not invalidate the connection, unless the server rejects the credentials. */
    synchronized void failed(KubernetesClientException failure) {
        broken |= failure.getStatus() == null || failure.getCode() == UNAUTHORIZED;
    }

    /** Closes the connection if it is idle. */
    public synchronized void expire() {
        broken |= users == 0 && System.nanoTime() - lastUsed > IDLE_NANOS;
        closeIfUnwanted();
    }

    private void closeIfUnwanted() {
        if (broken && users == 0 && !closed) {
            closed = true;
            try (tunnel) {
                client.close();
            }
        }
    }
}
