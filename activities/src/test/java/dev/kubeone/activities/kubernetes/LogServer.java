package dev.kubeone.activities.kubernetes;

import com.sun.net.httpserver.HttpsServer;
import dev.kubeone.activities.fixtures.PrivateCa;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** A fake kubelet on loopback that returns the same log for every container. */
final class LogServer implements AutoCloseable {
    private final HttpsServer server;

    /** @param folder receives a certificate, which the API server does not verify */
    LogServer(Path folder, String log) throws Exception {
        server = new PrivateCa(folder.resolve("kubelet")).server();
        server.createContext("/containerLogs/", exchange -> {
            try (exchange) {
                var body = log.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
    }

    /** Returns a node status that points to this server. */
    String nodeStatus() {
        return "{addresses: [{type: InternalIP, address: 127.0.0.1}], daemonEndpoints: {kubeletEndpoint: {Port: "
                + server.getAddress().getPort() + "}}}";
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
