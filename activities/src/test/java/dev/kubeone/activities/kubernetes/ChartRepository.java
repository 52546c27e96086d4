package dev.kubeone.activities.kubernetes;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/**
 * A loopback repository with several versions of one chart. The chart's only object records the chart version and a
 * value.
 */
final class ChartRepository implements AutoCloseable {
    private final HttpServer server;

    ChartRepository(String chart, String... versions) throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        var index = new StringBuilder("apiVersion: v1\nentries:\n  " + chart + ":\n");
        for (var version : versions) {
            var file = chart + "-" + version + ".tgz";
            index.append("  - {apiVersion: v2, name: " + chart + ", version: " + version + ", urls: [" + file + "]}\n");
            serve("/" + file, packed(chart, version));
        }
        serve("/index.yaml", index.toString().getBytes(StandardCharsets.UTF_8));
        server.start();
    }

    String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    private void serve(String path, byte[] content) {
        server.createContext(path, exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, content.length);
                exchange.getResponseBody().write(content);
            }
        });
    }

    static byte[] packed(String chart, String version) {
        var files = new TreeMap<>(Map.of(
                chart + "/Chart.yaml",
                "apiVersion: v2\nname: " + chart + "\nversion: " + version + "\n",
                chart + "/templates/c.yaml",
                """
                        apiVersion: v1
                        kind: ConfigMap
                        metadata: {name: {{ .Release.Name }}}
                        data: {text: "{{ .Chart.Version }} {{ .Values.text }}"}
                        """));
        return Archives.of(files);
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
