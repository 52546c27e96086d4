package dev.kubeone.activities.kubernetes;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.fabric8.kubernetes.client.internal.SSLUtils;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;

/** A fake kubelet on loopback that returns the same log for every container. */
final class LogServer implements AutoCloseable {
    private final HttpsServer server;

    /** @param folder the directory of the {@link LoopbackApiServer} whose certificate is reused */
    LogServer(Path folder, String log) throws IOException, GeneralSecurityException {
        var keys = SSLUtils.keyManagers(
                null,
                folder.resolve("certificates/apiserver.crt").toString(),
                null,
                folder.resolve("certificates/apiserver.key").toString(),
                "RSA",
                "unused",
                null,
                "unused");
        server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setHttpsConfigurator(new HttpsConfigurator(SSLUtils.sslContext(keys, null)));
        server.createContext("/containerLogs/", exchange -> {
            try (exchange) {
                var body = log.getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, body.length);
                exchange.getResponseBody().write(body);
            }
        });
        server.start();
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
