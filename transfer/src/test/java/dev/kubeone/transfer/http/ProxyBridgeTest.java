package dev.kubeone.transfer.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.Processes;
import dev.kubeone.testing.TinyProxy;
import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With real proxies: microsocks, and tinyproxy behind socat for TLS. */
class ProxyBridgeTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);

    private final List<HttpServer> servers = new ArrayList<>();
    private final List<Process> processes = new ArrayList<>();

    @TempDir
    private Path directory;

    private Path certificate;
    private Path key;

    @BeforeEach
    void createCertificate() throws Exception {
        Tools.assume("openssl");
        certificate = directory.resolve("tls.crt");
        key = directory.resolve("tls.key");
        run(
                "openssl",
                "req",
                "-x509",
                "-newkey",
                "ec",
                "-pkeyopt",
                "ec_paramgen_curve:P-256",
                "-nodes",
                "-subj",
                "/CN=test",
                "-addext",
                "subjectAltName=IP:127.0.0.1,IP:" + TinyProxy.TARGET,
                "-keyout",
                key.toString(),
                "-out",
                certificate.toString());
    }

    @AfterEach
    void stop() {
        servers.forEach(server -> server.stop(0));
        processes.forEach(Processes::kill);
    }

    private void run(String... command) throws Exception {
        assertThat(Processes.start(directory.resolve("run.log"), Map.of(), command)
                        .waitFor())
                .isZero();
    }

    private int listening(int port, String... command) throws Exception {
        Tools.assume(command[0]);
        var log = directory.resolve(port + ".log");
        var process = Processes.start(log, Map.of(), command);
        processes.add(process);
        Processes.awaitPort(process, port, log);
        return port;
    }

    private int tlsBefore(int backend) throws Exception {
        var port = DevServer.freePort();
        return listening(
                port,
                "socat",
                "OPENSSL-LISTEN:%d,bind=127.0.0.1,fork,reuseaddr,verify=0,cert=%s,key=%s"
                        .formatted(port, certificate, key),
                "TCP:127.0.0.1:" + backend);
    }

    private int socks() throws Exception {
        var port = DevServer.freePort();
        return listening(
                port,
                "microsocks",
                "-i",
                "127.0.0.1",
                "-p",
                String.valueOf(port),
                "-u",
                "worker",
                "-P",
                TinyProxy.PASSWORD);
    }

    /** Responds with its name, the request's target and any credentials of the proxy. */
    private int server(String name) throws IOException {
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        servers.add(server);
        server.createContext("/", exchange -> {
            try (exchange) {
                exchange.sendResponseHeaders(200, 0);
                var login = exchange.getRequestHeaders().getFirst("Proxy-Authorization");
                exchange.getResponseBody().write((name + " " + exchange.getRequestURI() + " " + login).getBytes(UTF_8));
            }
        });
        server.start();
        return server.getAddress().getPort();
    }

    private Http through(String proxy) {
        return Http.of(Map.of("HTTPS_PROXY", proxy, "HTTP_PROXY", proxy, "SSL_CERT_FILE", certificate.toString()));
    }

    private static URI url(String scheme, int port) {
        return URI.create(scheme + "://" + TinyProxy.TARGET + ":" + port + "/chart?v=1");
    }

    private static String get(Http http, URI url) throws IOException {
        return new String(http.get(url, Map.of(), LIMIT, 1).body(), UTF_8);
    }

    private void assertReachesServers(Http http) throws Exception {
        var secure = url("https", tlsBefore(server("secure")));
        assertThat(List.of(
                        get(http, url("http", server("one"))),
                        get(http, url("http", server("two"))),
                        get(http, secure)))
                .containsExactly("one /chart?v=1 null", "two /chart?v=1 null", "secure /chart?v=1 null");
        try (var body = http.connection(secure).getInputStream()) {
            assertThat(body).hasContent("secure /chart?v=1 null");
        }
    }

    @Test
    void aSocksProxyCarriesHttpAndHttps() throws Exception {
        assertReachesServers(through("socks5://worker:" + TinyProxy.PASSWORD + "@127.0.0.1:" + socks()));
    }

    @Test
    void aSocksProxysRefusalIsReported() throws Exception {
        var port = socks();
        var closed = DevServer.freePort();
        var through = " (through the proxy 127.0.0.1:" + port + " of HTTPS_PROXY)";

        assertThatThrownBy(() -> get(through("socks5h://worker:wrong@127.0.0.1:" + port), url("https", server("one"))))
                .hasMessage("the proxy requires a valid user and password" + through);
        assertThatThrownBy(() -> get(
                        through("socks5://worker:" + TinyProxy.PASSWORD + "@127.0.0.1:" + port), url("https", closed)))
                .hasMessage("the proxy could not connect to 0.0.0.0:" + closed + ": connection refused" + through);
    }

    @Test
    void aTlsProxyIsVerifiedAndCarriesHttpAndHttps() throws Exception {
        try (var proxy = new TinyProxy(directory)) {
            var url = "https://worker:" + TinyProxy.PASSWORD + "@127.0.0.1:"
                    + tlsBefore(URI.create(proxy.url()).getPort());

            assertThatThrownBy(() -> get(Http.of(Map.of("HTTP_PROXY", url)), url("http", server("one"))))
                    .hasMessageStartingWith("the server's certificate is not trusted");
            assertThat(proxy.requests()).isEmpty();
            assertReachesServers(through(url));
        }
    }
}
