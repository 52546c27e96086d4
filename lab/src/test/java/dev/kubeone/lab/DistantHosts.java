package dev.kubeone.lab;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** TCP relays on loopback addresses that add a delay to each round trip to the SSH servers of lab hosts. */
final class DistantHosts implements AutoCloseable {

    private static final Pattern HOST = Pattern.compile("- publicAddress: ([\\d.]+\\.(\\d+))");

    private final Duration oneWay;
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Closeable> sockets = new CopyOnWriteArrayList<>();

    DistantHosts(Duration roundTrip) {
        oneWay = roundTrip.dividedBy(2);
    }

    /** Starts a relay for each host of a lab manifest, and returns the manifest that uses them. */
    String relayed(String manifest) {
        return HOST.matcher(manifest).replaceAll(host -> {
            var local = "127.0.1." + host.group(2);
            return "- publicAddress: " + local + "\n      privateAddress: $1\n      sshPort: "
                    + listen(local, host.group(1));
        });
    }

    /** Returns how long the first host's SSH greeting takes to arrive, which includes the delay in one direction. */
    Duration greeting() throws IOException {
        var listener = (ServerSocket) sockets.get(0);
        var began = System.nanoTime();
        try (var socket = new Socket(listener.getInetAddress(), listener.getLocalPort())) {
            if (socket.getInputStream().read() < 0) {
                throw new IOException("the relay closed the connection");
            }
            return Duration.ofNanos(System.nanoTime() - began);
        }
    }

    private int listen(String local, String host) {
        try {
            var listener = new ServerSocket();
            sockets.add(listener);
            listener.bind(new InetSocketAddress(local, 0));
            threads.execute(reporting(listener, () -> {
                while (true) {
                    var client = listener.accept();
                    sockets.add(client);
                    var server = new Socket(host, 22);
                    sockets.add(server);
                    threads.execute(reporting(server, () -> copy(client, server)));
                    threads.execute(reporting(client, () -> copy(server, client)));
                }
            }));
            return listener.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException("could not listen on " + local, e);
        }
    }

    /** Keeps reading while earlier data is delayed, so that the delay does not limit the throughput. */
    private void copy(Socket from, Socket to) throws IOException {
        var line = Executors.newSingleThreadScheduledExecutor();
        try {
            to.setTcpNoDelay(true);
            var buffer = new byte[64 * 1024];
            for (int size; (size = from.getInputStream().read(buffer)) >= 0; ) {
                var data = Arrays.copyOf(buffer, size);
                var unused = line.schedule(
                        reporting(to, () -> to.getOutputStream().write(data)), oneWay.toNanos(), TimeUnit.NANOSECONDS);
            }
            var unused = line.schedule(reporting(to, to::shutdownOutput), oneWay.toNanos(), TimeUnit.NANOSECONDS);
        } finally {
            line.shutdown();
        }
    }

    private interface Transfer {
        void run() throws IOException;
    }

    /** Passes a failure on to the socket's peer, by closing the socket. */
    private Runnable reporting(Closeable socket, Transfer transfer) {
        return () -> {
            try {
                transfer.run();
            } catch (IOException e) {
                if (!threads.isShutdown()) {
                    System.out.println("relay " + socket + ": " + e);
                }
                close(socket);
            }
        };
    }

    private static void close(Closeable socket) {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException("could not close " + socket, e);
        }
    }

    @Override
    public void close() {
        threads.shutdown();
        sockets.forEach(DistantHosts::close);
    }
}
