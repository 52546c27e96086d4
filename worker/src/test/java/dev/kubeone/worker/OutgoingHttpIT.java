package dev.kubeone.worker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.kubeone.activities.fixtures.PrivateCa;
import dev.kubeone.activities.notices.Webhook;
import dev.kubeone.activities.web.DirectWeb;
import dev.kubeone.hosts.Secret;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.SeparateJvm;
import dev.kubeone.testing.TinyProxy;
import dev.kubeone.worker.traces.Telemetry;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sends notifications, gate probes and traces through a real proxy to a server with a private CA. */
class OutgoingHttpIT {
    @TempDir
    private Path folder;

    static final class Worker {
        private Worker() {}

        public static void main(String[] arguments) {
            try (var telemetry =
                    (OpenTelemetrySdk) Telemetry.from(System.getenv()).orElseThrow()) {
                telemetry.getTracer("test").spanBuilder("step").startSpan().end();
                new Webhook(URI.create(arguments[0] + "/hook"), new Secret("shared"))
                        .drift("demo", List.of(), List.of());
                System.out.println(
                        "gate " + new DirectWeb().status(URI.create(arguments[0] + "/gate"), Optional.empty(), null));
            } catch (IOException e) {
                System.out.println(e.getMessage());
            }
        }
    }

    @Test
    void everyRequestUsesTheProxyAndTheCaAndOnlyTheProxySeesItsPassword() throws Exception {
        var ca = new PrivateCa(folder.resolve("ca"));
        var received = new CopyOnWriteArrayList<String>();
        try (var proxy = new TinyProxy(folder)) {
            var server = ca.server();
            try {
                server.createContext("/", exchange -> {
                    exchange.getRequestBody().readAllBytes();
                    received.add(exchange.getRequestURI() + " "
                            + exchange.getRequestHeaders().getFirst("Proxy-Authorization"));
                    PrivateCa.respond(exchange, 200, new byte[0]);
                });
                var url = "https://" + TinyProxy.TARGET + ":"
                        + server.getAddress().getPort();

                var output = SeparateJvm.run(
                        folder,
                        Map.of(
                                "HTTPS_PROXY",
                                proxy.url(),
                                "SSL_CERT_DIR",
                                folder.resolve("ca").toString(),
                                "OTEL_EXPORTER_OTLP_ENDPOINT",
                                url),
                        Worker.class,
                        url);

                assertThat(output).contains("gate 200");
                assertThat(received).containsExactlyInAnyOrder("/hook null", "/gate null", "/v1/traces null");
                assertThat(proxy.requests()).isNotEmpty();
            } finally {
                server.stop(0);
            }
        }
    }

    @Test
    void aWorkerThatExportsTracesReportsAnUnusableCaFileAtStartup() {
        var environment = Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://127.0.0.1:" + DevServer.freePort(),
                "SSL_CERT_FILE",
                folder.resolve("missing").toString());

        assertThatThrownBy(() -> Telemetry.from(environment))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageStartingWith("cannot export traces: SSL_CERT_FILE is ");
    }
}
