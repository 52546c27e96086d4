package dev.kubeone.client.access;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.client.console.ConsoleContext;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.manifest.HostConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** One multiplexed connection of the system's OpenSSH client to a host. */
final class SshMaster implements AutoCloseable {
    private static final String READY = "kubeone-ready";
    private static final String PASSPHRASE = "KUBEONE_SSH_PASSPHRASE";

    /** Long enough to type a passphrase. ssh itself limits the time to connect. */
    private static final int LOGIN_SECONDS = 90;

    private final Path directory;
    private final String host;
    private final Process process;

    private SshMaster(Path directory, String host, Process process) {
        this.directory = directory;
        this.host = host;
        this.process = process;
    }

    /** @throws OperatorException if ssh is not installed or cannot log in */
    static SshMaster open(HostConfig host, ConsoleContext console, boolean acceptNewHostKeys) throws IOException {
        var directory = Files.createTempDirectory("kubeone-ssh-");
        try {
            var config = new SshConfig(directory, console, acceptNewHostKeys).write(host);
            // The remote command exits when this process does, even if it is killed, and takes ssh with it.
            var builder = new ProcessBuilder(
                            "ssh",
                            "-F",
                            config.toString(),
                            "-M",
                            "-S",
                            socket(directory),
                            "-T",
                            SshConfig.TARGET,
                            "echo " + READY + " && exec cat")
                    .redirectError(directory.resolve("log").toFile());
            supplyPassphrase(host, console, directory, builder.environment());
            var master = new SshMaster(directory, host.displayName(), started(builder));
            master.awaitLogin();
            return master;
        } catch (IOException | OperatorException e) {
            remove(directory);
            throw e;
        }
    }

    String host() {
        return host;
    }

    boolean alive() {
        return process.isAlive();
    }

    /** Starts a process whose standard streams are connected to {@code HOST:PORT}, as seen from the host. */
    Process forward(String destination) throws IOException {
        // Without a master, ssh would connect on its own. The proxy command makes that fail.
        return new ProcessBuilder(
                        "ssh",
                        "-v",
                        "-F",
                        "/dev/null",
                        "-S",
                        socket(directory),
                        "-o",
                        "ProxyCommand=false",
                        "-W",
                        destination,
                        SshConfig.TARGET)
                .start();
    }

    private static String socket(Path directory) {
        return directory.resolve("master").toString();
    }

    private static Process started(ProcessBuilder builder) {
        try {
            return builder.start();
        } catch (IOException cause) {
            throw FailureKind.USAGE.error(
                    "start ssh", "", String.valueOf(cause.getMessage()), "install the OpenSSH client", cause);
        }
    }

    private void awaitLogin() throws IOException {
        var output = process.inputReader(UTF_8);
        var ready = CompletableFuture.supplyAsync(
                        () -> output.lines().anyMatch(line -> line.endsWith(READY)), HttpListener.THREADS::start)
                .completeOnTimeout(false, LOGIN_SECONDS, TimeUnit.SECONDS)
                .join();
        if (!ready) {
            process.onExit().completeOnTimeout(process, 1, TimeUnit.SECONDS).join();
            process.destroy();
            var log = new String(Files.readAllBytes(directory.resolve("log")), UTF_8);
            throw SshFailure.of(host, log.lines().toList());
        }
    }

    /** ssh accepts a passphrase only from a terminal or from a helper program. */
    private static void supplyPassphrase(
            HostConfig host, ConsoleContext console, Path directory, Map<String, String> environment)
            throws IOException {
        if (host.sshPrivateKeyPassphrase().isBlank()) {
            return;
        }
        var helper =
                Files.writeString(directory.resolve("askpass"), "#!/bin/sh\nprintf '%s\\n' \"$" + PASSPHRASE + "\"\n");
        Files.setPosixFilePermissions(helper, PosixFilePermissions.fromString("rwx------"));
        environment.put(PASSPHRASE, passphrase(host, console));
        environment.put("SSH_ASKPASS", helper.toString());
        environment.put("SSH_ASKPASS_REQUIRE", "force");
    }

    private static String passphrase(HostConfig host, ConsoleContext console) throws IOException {
        var reference = host.sshPrivateKeyPassphrase();
        var name = reference.substring(reference.indexOf(':') + 1);
        if (reference.startsWith("env:") && console.environment().containsKey(name)) {
            return console.environment(name);
        }
        if (reference.startsWith("file:")
                && Files.isReadable(console.directory().resolve(name))) {
            return Files.readString(console.directory().resolve(name)).stripTrailing();
        }
        throw FailureKind.CREDENTIALS.error(
                "read the passphrase of the SSH key",
                host.displayName(),
                "sshPrivateKeyPassphrase does not refer to a variable or a readable file on this machine",
                "provide it as env:NAME or file:PATH");
    }

    @Override
    public void close() throws IOException {
        process.destroy();
        process.onExit().completeOnTimeout(process, 2, TimeUnit.SECONDS).join();
        remove(directory);
    }

    private static void remove(Path directory) throws IOException {
        try (var files = Files.list(directory)) {
            for (var file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.delete(directory);
    }
}
