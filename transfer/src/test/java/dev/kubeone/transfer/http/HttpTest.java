package dev.kubeone.transfer.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final Http http = Http.of(Map.of());
    private final List<HttpServer> servers = new ArrayList<>();

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
    }

    private URI serve(HttpHandler handler) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.createContext("/", handler);
        server.start();
        return URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    @Test
    void aDownloadThatStallsFails() throws IOException {
        var url = serve(exchange -> {
            exchange.sendResponseHeaders(200, 2);
            exchange.getResponseBody().write(1);
            exchange.getResponseBody().flush();
        });

        try (var body = http.open("GET", url, Map.of(), Duration.ofSeconds(5)).body()) {
            assertThatThrownBy(body::readAllBytes).hasMessage("no data within 5 s");
        }
    }

    @Test
    void credentialsFollowRedirectsOnlyWithinTheirOrigin() throws IOException {
        var seen = new CopyOnWriteArrayList<String>();
        Function<Map<String, String>, HttpHandler> redirecting = targets -> exchange -> {
            var path = exchange.getRequestURI().getPath();
            seen.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization"));
            exchange.getResponseHeaders().add("Location", targets.getOrDefault(path, "/"));
            exchange.sendResponseHeaders(targets.containsKey(path) ? 302 : 200, -1);
            exchange.close();
        };
        var other = serve(redirecting.apply(Map.of()));
        var origin = serve(redirecting.apply(Map.of("/", "same", "/same", other + "other")));

        assertThat(http.get(origin, Map.of("Authorization", "secret"), LIMIT, 1).statusCode())
                .isEqualTo(200);
        assertThat(seen).containsExactly("/ secret", "/same secret", "/other null");
    }

    @Test
    void aBodyIsLimitedInSizeAndTime() throws IOException {
        var large = serve(exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(new byte[1_000_001]);
            }
        });
        var stalled = serve(exchange -> exchange.sendResponseHeaders(200, 10));

        assertThatThrownBy(() -> http.get(large, Map.of(), LIMIT, 1)).hasMessage("the response is larger than 1 MB");
        assertThatThrownBy(() -> http.get(stalled, Map.of(), Duration.ofSeconds(1), 1))
                .hasMessage("no response within 1 s");
    }

    @Test
    void aCaFileWithoutCertificatesIsReported(@TempDir Path directory) {
        var file = directory.resolve("missing.pem").toString();

        assertThatThrownBy(() -> Http.of(Map.of("SSL_CERT_FILE", file)).tls())
                .hasMessage("SSL_CERT_FILE is " + file + ", which is not a readable file with PEM certificates");
    }
}
