package dev.kubeone.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Starts and stops test processes. */
public final class Processes {
    private static final int LONGEST_WORD = 120;

    private Processes() {}

    public static Process start(Path log, Map<String, String> environment, String... command) {
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        // Ignore the Temporal and KubeOne variables of the developer's shell.
        builder.environment().keySet().removeIf(name -> name.startsWith("TEMPORAL_") || name.startsWith("KUBEONE_"));
        builder.environment().putAll(environment);
        try {
            return builder.start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs a command to completion.
     *
     * @param log receives the command's output
     * @return the content of the log
     * @throws AssertionError with the log, if the command fails or takes longer than a minute
     */
    public static String run(Path log, Map<String, String> environment, String... command) {
        var process = start(log, environment, command);
        try {
            if (!process.waitFor(60, TimeUnit.SECONDS)) {
                // The CPU time distinguishes a process that hangs from one on an overloaded machine.
                var used = process.info().totalCpuDuration().map(cpu -> cpu.toMillis() + " ms");
                kill(process);
                throw failure(
                        "did not finish within a minute (CPU time: " + used.orElse("unknown") + ")", log, command);
            }
            if (process.exitValue() != 0) {
                throw failure("exited with " + process.exitValue(), log, command);
            }
            return Files.readString(log);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Long arguments, such as a class path, are cut so that the output fits into the end of a build's log. */
    private static AssertionError failure(String outcome, Path log, String... command) throws IOException {
        var brief = Stream.of(command)
                .map(word -> word.length() > LONGEST_WORD ? word.substring(0, LONGEST_WORD) + "..." : word)
                .collect(Collectors.joining(" "));
        return new AssertionError(
                "the command " + outcome + ":\n" + Files.readString(log).strip() + "\ncommand: " + brief);
    }

    /**
     * Waits until a server accepts connections on loopback.
     *
     * @throws AssertionError with the log, after killing the server, if it exits or takes longer than a minute
     */
    public static void awaitPort(Process server, int port, Path log) throws IOException, InterruptedException {
        var deadline = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        while (true) {
            try {
                new Socket(InetAddress.getLoopbackAddress(), port).close();
                return;
            } catch (ConnectException notYet) {
                if (!server.isAlive() || System.nanoTime() > deadline) {
                    kill(server);
                    throw new AssertionError("the server did not start: " + Files.readString(log), notYet);
                }
                server.waitFor(20, TimeUnit.MILLISECONDS);
            }
        }
    }

    public static void kill(Process process) {
        process.destroyForcibly();
        try {
            if (!process.waitFor(20, TimeUnit.SECONDS)) {
                throw new IllegalStateException("process " + process.pid() + " does not die");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted while a process died", e);
        }
    }
}
