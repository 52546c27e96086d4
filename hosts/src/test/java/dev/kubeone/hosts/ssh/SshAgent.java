package dev.kubeone.hosts.ssh;

import dev.kubeone.testing.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.Map;
import org.awaitility.Awaitility;

/** A real ssh-agent, whose user takes the given time to confirm a signature. */
final class SshAgent implements AutoCloseable {
    private final Path socket;
    private final Process process;

    SshAgent(Path directory) throws IOException {
        this(directory, Duration.ZERO);
    }

    SshAgent(Path directory, Duration confirmation) throws IOException {
        socket = directory.resolve("agent.sock");
        var user =
                Files.writeString(directory.resolve("askpass"), "#!/bin/sh\nsleep " + confirmation.toSeconds() + "\n");
        Files.setPosixFilePermissions(user, PosixFilePermissions.fromString("rwx------"));
        process = Processes.start(
                directory.resolve("agent.log"),
                Map.of("SSH_ASKPASS", user.toString(), "SSH_ASKPASS_REQUIRE", "force"),
                "ssh-agent",
                "-D",
                "-a",
                socket());
        Awaitility.await()
                .atMost(Duration.ofSeconds(10))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> Files.exists(socket));
    }

    String socket() {
        return socket.toString();
    }

    void add(Path key) {
        add("-q", key);
    }

    /** Adds a key that signs only after a confirmation, as a FIDO key does. */
    void addWithConfirmation(Path key) {
        add("-qc", key);
    }

    private void add(String options, Path key) {
        Processes.run(
                socket.resolveSibling("add.log"),
                Map.of("SSH_AUTH_SOCK", socket()),
                "ssh-add",
                options,
                key.toString());
    }

    @Override
    public void close() {
        process.destroy();
    }
}
