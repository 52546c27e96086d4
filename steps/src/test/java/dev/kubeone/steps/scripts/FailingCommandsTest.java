package dev.kubeone.steps.scripts;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.kubeone.testing.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command that fails inside a host script must not be reported as success or as a diagnosis. */
class FailingCommandsTest {
    private static final String OBSERVE =
            Script.file("services/service-probe.sh").with("check/curl.sh").text();

    @Test
    void failedFileRemovalFailsScript(@TempDir Path folder) throws Exception {
        var directory = Files.createDirectory(folder.resolve("not-a-file"));

        assertThat(bash(ScriptFiles.text("scripts/prelude.sh") + "\nremove_file " + directory
                        + " || true\necho continued"))
                .contains("cannot remove")
                .doesNotContain("changed", "continued");
    }

    /** An overloaded API server responds to /livez with 500. That proves that the Service is routed. */
    @Test
    void anErrorResponseCountsAsReached() throws Exception {
        Tools.assume("curl");
        var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", exchange -> {
            var body = "[-]etcd failed".getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(500, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
        try {
            assertThat(bash(OBSERVE + "\nask_api http://127.0.0.1:"
                            + server.getAddress().getPort() + "/livez && echo reached"))
                    .isEqualTo("reached\n");
        } finally {
            server.stop(0);
        }
    }

    private static String bash(String script) throws IOException {
        var process = new ProcessBuilder("bash", "-c", script)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
}
