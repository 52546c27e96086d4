package dev.kubeone.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A real HTTP proxy on loopback that requires a password. */
public final class TinyProxy implements AutoCloseable {
    /**
     * The host to use in URLs of local servers. Clients never proxy loopback addresses, and the proxy reaches loopback
     * under this one.
     */
    public static final String TARGET = "0.0.0.0";

    public static final String PASSWORD = "marker-of-the-proxy";

    private final int port = DevServer.freePort();
    private final Path log;
    private final Process process;

    /** Skips the test if tinyproxy is not installed. */
    public TinyProxy(Path directory) throws IOException, InterruptedException {
        Tools.assume("tinyproxy");
        log = directory.resolve("tinyproxy.log");
        var configuration = Files.writeString(
                directory.resolve("tinyproxy.conf"),
                "Port %d\nListen 127.0.0.1\nBasicAuth worker %s\nLogLevel Connect\n".formatted(port, PASSWORD));
        process = Processes.start(log, Map.of(), "tinyproxy", "-d", "-c", configuration.toString());
        Processes.awaitPort(process, port, log);
    }

    public String url() {
        return url(PASSWORD);
    }

    public String url(String password) {
        return "http://worker:" + password + "@127.0.0.1:" + port;
    }

    /** The request lines so far, such as {@code CONNECT 0.0.0.0:443 HTTP/1.1}. */
    public List<String> requests() throws IOException {
        return Files.readAllLines(log).stream()
                .filter(line -> line.contains("Request (file descriptor"))
                .map(line -> line.replaceFirst(".*?\\): ", ""))
                .toList();
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
