package dev.kubeone.activities.snapshots;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy to a local server that records requests and drops connections on demand. */
final class FaultyLine implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final ServerSocket door;
    private final int port;
    private final List<String> heard = new CopyOnWriteArrayList<>();
    private final AtomicInteger cuts = new AtomicInteger();
    private final AtomicInteger done = new AtomicInteger();
    private volatile long afterSent = Long.MAX_VALUE;
    private volatile long afterAnswered = Long.MAX_VALUE;

    FaultyLine(int port) throws IOException {
        this.port = port;
        this.door = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
        threads.execute(this::accept);
    }

    URI address() {
        return URI.create("http://127.0.0.1:" + door.getLocalPort());
    }

    /** Drops the next {@code times} connections after they have sent this many bytes. */
    void cutSending(long bytes, int times) {
        afterSent = bytes;
        cuts.set(times);
    }

    /** Drops the next {@code times} connections after they have received this many bytes. */
    void cutAnswers(long bytes, int times) {
        afterAnswered = bytes;
        cuts.set(times);
    }

    int cut() {
        return done.get();
    }

    /** Returns the first bytes of each chunk that was sent, which include the request headers. */
    List<String> heard() {
        return heard;
    }

    private void accept() {
        try {
            while (true) {
                var client = door.accept();
                var server = new Socket(InetAddress.getLoopbackAddress(), port);
                threads.execute(() -> copy(client, server, true));
                threads.execute(() -> copy(server, client, false));
            }
        } catch (IOException e) {
            // The socket is closed because the test has finished or the server has stopped.
        }
    }

    private void copy(Socket from, Socket to, boolean sending) {
        try (from;
                to) {
            pump(from.getInputStream(), to.getOutputStream(), sending);
        } catch (IOException e) {
            // The other direction was closed.
        }
    }

    private void pump(InputStream in, OutputStream out, boolean sending) throws IOException {
        var piece = new byte[16 * 1024];
        var sum = 0L;
        for (var some = in.read(piece); some >= 0; some = in.read(piece)) {
            sum += some;
            if (sum > (sending ? afterSent : afterAnswered) && cuts.getAndDecrement() > 0) {
                done.incrementAndGet();
                return;
            }
            if (sending) {
                heard.add(new String(piece, 0, Math.min(some, 2000), StandardCharsets.ISO_8859_1));
            }
            out.write(piece, 0, some);
            out.flush();
        }
    }

    @Override
    public void close() throws IOException {
        door.close();
        threads.shutdownNow();
    }
}
