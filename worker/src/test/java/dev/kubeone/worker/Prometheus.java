package dev.kubeone.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Assumptions;

/** A real Prometheus with the configuration and the rules of {@code deploy/monitoring}, on a free loopback port. */
final class Prometheus implements AutoCloseable {
    static final Path FILES = Path.of("../deploy/monitoring");
    private static final HttpClient CLIENT = HttpClient.newHttpClient();
    private static final JsonMapper JSON = JsonMapper.builder().build();

    private final int port = DevServer.freePort();
    private final Process process;

    /**
     * Starts Prometheus, or skips the test with a prominent message if it is not installed.
     *
     * @param target the host and port to scrape
     */
    Prometheus(Path folder, String target) {
        var program = Path.of(System.getenv().getOrDefault("KUBEONE_PROMETHEUS", "/usr/bin/prometheus"));
        if (!Files.isExecutable(program)) {
            var message = "SKIPPED: " + program + " is missing (Debian: apt-get install prometheus, or set"
                    + " KUBEONE_PROMETHEUS); the worker's metrics were not tested";
            System.err.println("\n*** " + message + " ***\n");
            Assumptions.abort(message);
        }
        try {
            var configuration = Files.readString(FILES.resolve("prometheus.yml"))
                    .replace("127.0.0.1:9464", target)
                    .replace("scrape_interval: 15s", "scrape_interval: 1s\n  evaluation_interval: 1s");
            Files.writeString(folder.resolve("prometheus.yml"), configuration);
            Files.copy(FILES.resolve("alerts.yml"), folder.resolve("alerts.yml"));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        process = Processes.start(
                folder.resolve("prometheus.log"),
                Map.of(),
                program.toString(),
                "--config.file=" + folder.resolve("prometheus.yml"),
                "--storage.tsdb.path=" + folder.resolve("prometheus"),
                "--web.listen-address=127.0.0.1:" + port);
    }

    /** Runs an instant query. */
    JsonNode query(String expression) {
        var answer = get("http://127.0.0.1:" + port + "/api/v1/query?query="
                + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        try {
            var body = JSON.readTree(answer.body());
            if (!body.path("status").asText().equals("success")) {
                throw new AssertionError(expression + ": " + answer.body());
            }
            return body.path("data").path("result");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    static HttpResponse<String> get(String url) {
        try {
            var request = HttpRequest.newBuilder(URI.create(url))
                    .timeout(Duration.ofSeconds(20))
                    .build();
            return CLIENT.send(request, BodyHandlers.ofString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
