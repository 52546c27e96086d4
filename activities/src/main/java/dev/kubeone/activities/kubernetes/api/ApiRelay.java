package dev.kubeone.activities.kubernetes.api;

import dev.kubeone.model.threads.Daemons;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A loopback port that forwards to the API server. A call of Helm's library cannot be interrupted, so it is stopped by cutting
 * its connection.
 */
public final class ApiRelay implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(ApiRelay.class);
    private static final String LOOPBACK = "127.0.0.1";
    private static final int CONNECT_MILLIS = 5_000;

    /** Helm caches about 1.5 MB on disk for each address that it has used, so ports are reused. */
    private static final Queue<Integer> USED_PORTS = new ConcurrentLinkedQueue<>();

    private final URI server;
    private final ServerSocket listener;
    private final Set<Socket> sockets = new HashSet<>();
    private boolean cut;

    /** @param server a URL with a port */
    public ApiRelay(URI server) {
        this.server = server;
        try {
            listener = listen();
        } catch (IOException e) {
            throw new UncheckedIOException("could not open a loopback port for Helm", e);
        }
        start(this::accept);
    }

    private static ServerSocket listen() throws IOException {
        var loopback = InetAddress.getByAddress(new byte[] {127, 0, 0, 1});
        try {
            return new ServerSocket(Objects.requireNonNullElse(USED_PORTS.poll(), 0), 0, loopback);
        } catch (BindException taken) {
            return new ServerSocket(0, 0, loopback);
        }
    }

    public String url() {
        return server.getScheme() + "://" + LOOPBACK + ":" + listener.getLocalPort() + "/";
    }

    /** Closes all connections and refuses new ones. The port stays taken, so that Helm cannot reach its next user. */
    public synchronized void cut() {
        cut = true;
        List.copyOf(sockets).forEach(this::drop);
    }

    @Override
    public synchronized void close() {
        cut();
        if (!listener.isClosed()) {
            closeQuietly(listener);
            USED_PORTS.add(listener.getLocalPort());
        }
    }

    private void accept() {
        try {
            while (true) {
                var helm = listener.accept();
                if (register(helm)) {
                    start(() -> forward(helm));
                }
            }
        } catch (IOException e) {
            LOG.debug("Helm's relay stopped accepting connections", e);
            close();
        }
    }

    private void forward(Socket helm) {
        var api = new Socket(Proxy.NO_PROXY);
        try {
            if (register(api)) {
                api.connect(new InetSocketAddress(server.getHost(), server.getPort()), CONNECT_MILLIS);
                start(() -> copy(api, helm));
                copy(helm, api);
            }
        } catch (IOException e) {
            LOG.debug("Helm's relay could not connect; Helm reports the closed connection", e);
        } finally {
            drop(helm);
            drop(api);
        }
    }

    private void copy(Socket from, Socket to) {
        try {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            LOG.debug("A connection of Helm was closed", e);
        } finally {
            drop(from);
            drop(to);
        }
    }

    private synchronized boolean register(Socket socket) {
        if (cut) {
            closeQuietly(socket);
            return false;
        }
        return sockets.add(socket);
    }

    private synchronized void drop(Socket socket) {
        sockets.remove(socket);
        closeQuietly(socket);
    }

    private static void closeQuietly(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            LOG.debug("A socket of Helm's relay could not be closed", e);
        }
    }

    private static void start(Runnable work) {
        new Daemons("helm-relay").start(work);
    }
}
