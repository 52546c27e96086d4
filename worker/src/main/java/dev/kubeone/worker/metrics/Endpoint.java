package dev.kubeone.worker.metrics;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.kubeone.model.threads.Daemons;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Supplier;

/** Serves {@code /metrics}, {@code /healthz} and {@code /readyz} over HTTP without authentication. */
public final class Endpoint implements AutoCloseable {
    private static final String TEXT = "text/plain; version=0.0.4; charset=utf-8";
    private static final int STOP_SECONDS = 0;

    private final HttpServer server;
    private final ExecutorService threads = Executors.newFixedThreadPool(2, new Daemons("monitoring"));

    /**
     * Starts the server.
     *
     * @param dead supplies the reason why the process should be restarted; empty if it is healthy
     * @param unready supplies the reason why the worker is not ready; empty if it is ready
     * @throws IOException if the address is in use or is not local
     */
    public Endpoint(
            InetSocketAddress address,
            Metrics metrics,
            Supplier<Optional<String>> dead,
            Supplier<Optional<String>> unready)
            throws IOException {
        server = HttpServer.create(address, 0);
        server.createContext("/metrics", exchange -> answer(exchange, 200, metrics.text()));
        server.createContext("/healthz", exchange -> answer(exchange, dead.get()));
        server.createContext("/readyz", exchange -> answer(exchange, dead.get().or(unready)));
        server.setExecutor(threads);
        server.start();
    }

    private static void answer(HttpExchange exchange, Optional<String> problem) throws IOException {
        answer(exchange, problem.isEmpty() ? 200 : 503, problem.orElse("ok") + "\n");
    }

    private static void answer(HttpExchange exchange, int code, String text) throws IOException {
        try (exchange) {
            var body = text.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().set("Content-Type", TEXT);
            exchange.sendResponseHeaders(code, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    @Override
    public void close() {
        server.stop(STOP_SECONDS);
        threads.shutdownNow();
    }
}
