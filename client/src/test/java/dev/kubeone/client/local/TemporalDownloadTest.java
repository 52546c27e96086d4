package dev.kubeone.client.local;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.testing.TinyProxy;
import java.io.BufferedReader;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Clock;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TemporalDownloadTest {
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();

    @TempDir
    private Path folder;

    private Optional<Path> fetch(String proxy, int port) {
        var stream = new PrintStream(errors, true, StandardCharsets.UTF_8);
        var environment =
                Map.of("http_proxy", proxy, "KUBEONE_TEMPORAL_DOWNLOAD", "http://" + TinyProxy.TARGET + ":" + port);
        var console = new ConsoleContext(
                stream,
                stream,
                new BufferedReader(new StringReader("")),
                false,
                false,
                environment,
                folder,
                Clock.systemUTC());
        return new TemporalDownload(console, folder.resolve("temporal")).fetch();
    }

    @Test
    void downloadsThroughAProxyWithAPassword() throws Exception {
        var archive = new ByteArrayOutputStream();
        try (var tar = new TarArchiveOutputStream(new GZIPOutputStream(archive))) {
            var entry = new TarArchiveEntry("temporal");
            entry.setSize(1);
            tar.putArchiveEntry(entry);
            tar.write('x');
            tar.closeArchiveEntry();
        }
        var sum = HexFormat.of().formatHex(MessageDigest.getInstance("SHA-256").digest(archive.toByteArray()));
        var sums = Stream.of("linux_amd64", "linux_arm64", "darwin_amd64", "darwin_arm64")
                .map(platform -> sum + "  temporal_cli_" + TemporalVersion.of(TemporalVersion.PROGRAM) + "_" + platform
                        + ".tar.gz\n")
                .collect(Collectors.joining());
        try (var proxy = new TinyProxy(folder)) {
            var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext("/", exchange -> {
                try (exchange) {
                    var body = exchange.getRequestURI().getPath().endsWith(".txt")
                            ? sums.getBytes(StandardCharsets.UTF_8)
                            : archive.toByteArray();
                    exchange.sendResponseHeaders(200, body.length);
                    exchange.getResponseBody().write(body);
                }
            });
            server.start();
            try {
                assertThat(fetch(proxy.url(), server.getAddress().getPort()).orElseThrow())
                        .hasContent("x");
                assertThat(proxy.requests()).hasSize(2);

                assertThat(fetch(
                                proxy.url().replaceFirst("//.*@", "//"),
                                server.getAddress().getPort()))
                        .isEmpty();
                assertThat(errors.toString(StandardCharsets.UTF_8))
                        .contains("of http_proxy requires a valid user and password");
            } finally {
                server.stop(0);
            }
        }
    }
}
