package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.client.server.Server;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

final class UiTest extends CommandCase {
    private static final String ALL = "http://ui/namespaces/default/workflows";
    private static final String PROD = ALL + "?query=WorkflowId%3D%22cluster%2Fprod%22";

    @Test
    void findsTheClusterByManifestOrName() throws IOException {
        assertThat(run("ui")).isZero();
        Files.delete(folder.resolve("kubeone.yaml"));
        assertThat(run("ui", "prod")).isZero();
        assertThat(run("ui")).isZero();

        assertThat(out().lines()).containsExactly(PROD, PROD, ALL);
        assertThat(run("ui", "-m", "kubeone.yaml")).isEqualTo(15);
        assertThat(run("ui", "--port", "70000")).isEqualTo(2);
    }

    @Test
    void aPortRedirectsToThePage() throws Exception {
        var command = new Thread(() -> run("ui", "--port", "0"));
        command.start();
        try {
            Awaitility.await().until(() -> out().contains(PROD));
            var port = Integer.parseInt(err().replaceAll("(?s).*127.0.0.1:(\\d+).*", "$1"));
            try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
                socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: x\r\n\r\n".getBytes(UTF_8));
                assertThat(new String(socket.getInputStream().readAllBytes(), UTF_8))
                        .startsWith("HTTP/1.1 302 Found\r\nLocation: " + PROD + "\r\n");
            }
        } finally {
            command.interrupt();
            command.join();
        }
    }

    @Test
    void reportsAnUnknownAddress() {
        var server = new Server(temporal.getWorkflowClient(), "remote:7233", "", true, "", () -> {});

        assertThat(Program.run(new String[] {"ui"}, console(), (flags, purpose) -> server))
                .isEqualTo(2);
        assertThat(err()).contains("KUBEONE_WEB_UI");
    }
}
