package dev.kubeone.activities.charts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.kubeone.activities.fixtures.PrivateCa;
import dev.kubeone.transfer.http.Http;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RepositoryIndexTest {
    private static URI locate(String index, String path) throws IOException, ChartException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/charts/index.yaml",
                exchange -> PrivateCa.respond(exchange, 200, index.getBytes(StandardCharsets.UTF_8)));
        server.start();
        try {
            var repository =
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path);
            return RepositoryIndex.locate(
                    new ChartRequests(Http.of(Map.of()), Optional.empty(), "1.0.0"), repository, "demo");
        } finally {
            server.stop(0);
        }
    }

    @Test
    void readsAnIndexBeyondTheDefaultLimitOfTheYamlParser() throws Exception {
        var other = "  - description: \"%s \uD83D\uDE80\"\n    urls: [other.tgz]\n    version: 1.0.0\n"
                .formatted("x".repeat(100));
        var index =
                "entries:\n  other:\n" + other.repeat(25_000) + "  demo:\n  - {version: 1.0.0, urls: [../demo.tgz]}\n";

        assertThat(locate(index, "/charts")).hasPath("/demo.tgz");
    }

    @Test
    void readsJsonAndKeepsTheQueryOfTheRepository() throws Exception {
        var index = "{\n\t\"entries\": {\"demo\": [{\"version\": \"1.0.0\", \"urls\": [\"a\\/demo.tgz\"]}]}}";

        assertThat(locate(index, "/charts/?sig=1"))
                .hasPath("/charts/a/demo.tgz")
                .hasQuery("sig=1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html>a: b: c</html>",
                "entries: [",
                "entries: {demo: [1]}",
                "entries: {demo: [{version: 1.0.0}]}"
            })
    void anythingElseIsReportedWithItsUrl(String index) {
        assertThatThrownBy(() -> locate(index, "/charts"))
                .isInstanceOf(ChartException.class)
                .hasMessageContaining("/charts/index.yaml ");
    }
}
