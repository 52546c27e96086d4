package dev.kubeone.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.model.threads.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.Executors;
import org.slf4j.LoggerFactory;

/** Accepts HTTP connections and hands over each socket after its request headers, which the JDK's server cannot do. */
public final class HttpListener {
    static final Daemons THREADS = new Daemons("connection");
    private static final int HEADERS_WITHIN_MS = 60_000;
    private static final int INTERRUPT_CHECK_MS = 500;
    private static final int LONGEST_HEADERS = 64 * 1024;

    private HttpListener() {}

    /** Handles one request. The socket is closed afterward. */
    public interface Handler {
        /** @param request the request line, such as "GET / HTTP/1.1" */
        void handle(String request, Socket client) throws IOException;
    }

    /** Serves each connection on its own thread, until the calling thread is interrupted. */
    public static void serve(ServerSocket server, Handler handler) throws IOException {
        var threads = Executors.newCachedThreadPool(THREADS);
        try {
            server.setSoTimeout(INTERRUPT_CHECK_MS);
            while (!Thread.currentThread().isInterrupted()) {
                accepted(server).ifPresent(client -> threads.execute(() -> exchange(client, handler)));
            }
        } finally {
            threads.shutdownNow();
        }
    }

    /** @param headers additional header lines */
    public static void respond(Socket client, String status, String body, String... headers) throws IOException {
        var content = (body + "\n").getBytes(UTF_8);
        var head = new StringBuilder("HTTP/1.1 " + status + "\r\n");
        Arrays.stream(headers).forEach(header -> head.append(header).append("\r\n"));
        head.append("Content-Type: text/plain; charset=utf-8\r\nContent-Length: " + content.length);
        client.getOutputStream().write((head + "\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
        client.getOutputStream().write(content);
    }

    private static Optional<Socket> accepted(ServerSocket server) throws IOException {
        try {
            return Optional.of(server.accept());
        } catch (SocketTimeoutException none) {
            return Optional.empty();
        }
    }

    private static void exchange(Socket client, Handler handler) {
        try (client) {
            client.setTcpNoDelay(true);
            client.setSoTimeout(HEADERS_WITHIN_MS);
            var request = requestLine(client.getInputStream());
            client.setSoTimeout(0);
            handler.handle(request, client);
        } catch (IOException closed) {
            LoggerFactory.getLogger(HttpListener.class).debug("A connection was closed: {}", closed.toString());
        }
    }

    /** Reads one byte at a time, so that data after the headers stays in the socket. */
    private static String requestLine(InputStream in) throws IOException {
        var head = new StringBuilder();
        while (head.indexOf("\n\n", Math.max(0, head.length() - 2)) < 0) {
            var next = in.read();
            if (next < 0 || head.length() > LONGEST_HEADERS) {
                throw new IOException("the request headers are incomplete or too long");
            }
            if (next != '\r') {
                head.append((char) next);
            }
        }
        return head.substring(0, head.indexOf("\n"));
    }
}
