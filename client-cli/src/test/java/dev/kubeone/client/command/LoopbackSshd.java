package dev.kubeone.client.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.kubeone.testing.DevServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.awaitility.Awaitility;

/** A real sshd on a loopback port that accepts the current user with one key. */
record LoopbackSshd(Path directory, int port, Process process) implements AutoCloseable {
    static LoopbackSshd start(Path directory, Path authorizedKey) throws Exception {
        Files.createDirectories(directory);
        keygen(directory.resolve("host_key"), "");
        if (System.getProperty("user.name").equals("root")) {
            Files.createDirectories(Path.of("/run/sshd")); // normally created by the service manager
        }
        var port = DevServer.freePort();
        var config = Files.writeString(directory.resolve("sshd_config"), """
                ListenAddress 127.0.0.1:%1$d
                HostKey %2$s/host_key
                AuthorizedKeysFile %2$s/authorized_keys
                PidFile none
                StrictModes no
                UsePAM no
                PasswordAuthentication no
                KbdInteractiveAuthentication no
                SetEnv HOME=%2$s
                """.formatted(port, directory));
        Files.copy(authorizedKey, directory.resolve("authorized_keys"));
        var process = new ProcessBuilder("/usr/sbin/sshd", "-D", "-e", "-f", config.toString())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("log").toFile())
                .start();
        var sshd = new LoopbackSshd(directory, port, process);
        Awaitility.await()
                .pollInterval(Duration.ofMillis(20))
                .until(() -> sshd.log().contains("Server listening"));
        return sshd;
    }

    static void keygen(Path file, String passphrase) throws Exception {
        var process = new ProcessBuilder(
                        "ssh-keygen", "-q", "-t", "ed25519", "-a", "1", "-N", passphrase, "-f", file.toString())
                .start();
        assertThat(process.waitFor()).isZero();
    }

    String hostKey() throws IOException {
        return Files.readString(directory.resolve("host_key.pub")).strip();
    }

    String log() throws IOException {
        return Files.readString(directory.resolve("log"));
    }

    @Override
    public void close() {
        var sessions = process.descendants().toList();
        process.destroyForcibly();
        sessions.forEach(ProcessHandle::destroyForcibly);
        process.onExit().join();
    }
}
