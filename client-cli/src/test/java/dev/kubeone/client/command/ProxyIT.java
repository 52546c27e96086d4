package dev.kubeone.client.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Runs the proxy with the system's ssh against real SSH servers. The destination is one of them. */
@EnabledIf(value = "hasOpenSsh", disabledReason = "SKIPPED: needs the OpenSSH client and server")
final class ProxyIT extends CommandCase {
    private static final String KEY = "key %d ${x} \"y\"";

    private LoopbackSshd first;
    private LoopbackSshd second;
    private final Thread proxy = new Thread(() -> run("proxy", "--listen", "127.0.0.1:0"));

    static boolean hasOpenSsh() {
        return Files.isExecutable(Path.of("/usr/sbin/sshd")) && Files.isExecutable(Path.of("/usr/bin/ssh"));
    }

    @BeforeEach
    void startServers() throws Exception {
        var key = folder.resolve(KEY);
        LoopbackSshd.keygen(key, "open sesame");
        first = LoopbackSshd.start(folder.resolve("first"), Path.of(key + ".pub"));
        second = LoopbackSshd.start(folder.resolve("second"), Path.of(key + ".pub"));
        environment.put("PHRASE", "open sesame");
        environment.put("KUBEONE_KNOWN_HOSTS", "known_hosts");
    }

    @AfterEach
    void stopServers() throws InterruptedException {
        proxy.interrupt();
        proxy.join();
        first.close();
        second.close();
    }

    @Test
    void tunnelsThroughABastionWithOneLogin() throws Exception {
        manifest(host(
                "cp-1",
                first,
                first.hostKey().split(" ")[1]
                        + "', bastion: 127.0.0.1, bastionPort: " + second.port()
                        + ", bastionUser: " + System.getProperty("user.name") + ", bastionHostPublicKey: '"
                        + second.hostKey()));
        start();

        assertThat(connect(first.port())).startsWith("HTTP/1.1 200 OK\n\nSSH-2.0-");
        assertThat(connect(second.port())).startsWith("HTTP/1.1 200 OK\n\nSSH-2.0-");
        assertThat(request("GET / HTTP/1.1")).startsWith("HTTP/1.1 400");
        assertThat(request("CONNECT -oProxyCommand=x:1 HTTP/1.1")).startsWith("HTTP/1.1 400");
        assertThat(first.log()).containsOnlyOnce("Accepted publickey");
        assertThat(second.log()).containsOnlyOnce("Accepted publickey");
    }

    @Test
    void failsOverAndReportsAClosedDestination() throws Exception {
        manifest(host("cp-1", first, first.hostKey()), host("cp-2", second, second.hostKey()));
        start();

        first.close();

        Awaitility.await().until(() -> connect(second.port()).contains("SSH-2.0-"));
        assertThat(err()).contains("Connected to cp-1", "Connected to cp-2");
        assertThat(connect(first.port())).startsWith("HTTP/1.1 503");
    }

    @Test
    void refusesUnknownAndChangedHostKeys() throws IOException {
        manifest(host("cp-1", first, ""));
        assertThat(run("proxy", "--listen", "127.0.0.1:0")).isEqualTo(13);
        assertThat(err()).contains("--accept-new-host-keys");

        environment.put("KUBEONE_ACCEPT_NEW_HOST_KEYS", "false");
        assertThat(run("proxy", "--listen", "127.0.0.1:0", "--accept-new-host-keys"))
                .isEqualTo(13);
        environment.remove("KUBEONE_ACCEPT_NEW_HOST_KEYS");

        Files.writeString(folder.resolve("known_hosts"), "[127.0.0.1]:" + first.port() + " " + second.hostKey() + "\n");
        assertThat(run("proxy", "--listen", "127.0.0.1:0", "--accept-new-host-keys"))
                .isEqualTo(13);

        manifest(host("cp-1", first, second.hostKey()));
        assertThat(run("proxy", "--listen", "127.0.0.1:0", "--accept-new-host-keys"))
                .isEqualTo(13);
        assertThat(first.log()).doesNotContain("Accepted publickey");
    }

    @Test
    void recordsANewHostKeyEvenIfTheLoginFails() throws IOException {
        manifest(host("cp-1", first, ""));
        environment.put("PHRASE", "wrong");

        assertThat(run("proxy", "--listen", "127.0.0.1:0", "--accept-new-host-keys"))
                .isEqualTo(13);

        assertThat(err()).contains("Permission denied");
        assertThat(folder.resolve("known_hosts"))
                .content()
                .contains(first.hostKey().split(" ")[1]);
    }

    @Test
    void refusesUnusableAddressesAndSimulatedHosts() throws IOException {
        manifest(host("cp-1", first, first.hostKey()));

        assertThat(run("proxy", "--listen", "8888")).isEqualTo(2);
        assertThat(run("proxy", "--listen", "127.0.0.1:" + first.port())).isEqualTo(2);
        environment.put("KUBEONE_HOSTS", "simulated");
        assertThat(run("proxy", "--listen", "127.0.0.1:0")).isEqualTo(2);
        assertThat(err()).contains("not a valid address", "already in use", "simulated hosts");
    }

    private void start() {
        proxy.start();
        Awaitility.await().atMost(Duration.ofSeconds(20)).until(() -> !proxy.isAlive() || !out().isEmpty());
        assertThat(out()).as(err()).startsWith("export HTTPS_PROXY=http://127.0.0.1:");
    }

    private String connect(int port) throws IOException {
        return request("CONNECT 127.0.0.1:" + port + " HTTP/1.1");
    }

    /** Returns the first three lines of the response. */
    private String request(String line) throws IOException {
        var port = Integer.parseInt(out().strip().replaceAll(".*:", ""));
        try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.getOutputStream().write((line + "\r\nHost: x\r\n\r\n").getBytes(UTF_8));
            return new BufferedReader(new InputStreamReader(socket.getInputStream(), UTF_8))
                    .lines()
                    .limit(3)
                    .collect(Collectors.joining("\n"));
        }
    }

    private static String host(String name, LoopbackSshd sshd, String hostKey) {
        return ("{hostname: %s, publicAddress: 127.0.0.1, privateAddress: 192.0.2.1%s, sshPort: %d, sshUsername: %s, "
                        + "sshPrivateKeyFile: '%s', sshPrivateKeyPassphrase: 'env:PHRASE', sshHostPublicKey: '%s'}")
                .formatted(name, name.substring(3), sshd.port(), System.getProperty("user.name"), KEY, hostKey);
    }

    private void manifest(String... hosts) throws IOException {
        Files.writeString(
                folder.resolve("kubeone.yaml"),
                MANIFEST.substring(0, MANIFEST.indexOf("controlPlane:")) + "controlPlane:\n  hosts: ["
                        + String.join(", ", hosts) + "]\n");
    }
}
