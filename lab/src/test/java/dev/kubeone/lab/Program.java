package dev.kubeone.lab;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A child process of a test. Its output is written to a file, and it is terminated by process ID. */
public final class Program implements AutoCloseable {
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Process process;
    private final Path output;
    private final long began = System.nanoTime();

    private Program(Process process, Path output) {
        this.process = process;
        this.output = output;
    }

    public static Program start(Map<String, String> environment, List<String> command) {
        try {
            var output = Files.createTempFile(Checkout.outputs(), "output-", ".log");
            var builder = new ProcessBuilder(command)
                    .redirectErrorStream(true)
                    .redirectInput(Redirect.from(Path.of("/dev/null").toFile()))
                    .redirectOutput(output.toFile());
            builder.environment().putAll(environment);
            return new Program(builder.start(), output);
        } catch (IOException e) {
            throw new UncheckedIOException("starting " + command, e);
        }
    }

    public static Ended run(Map<String, String> environment, String... command) {
        try (var program = start(environment, List.of(command))) {
            var ended = program.await(LONGEST);
            Files.delete(program.output); // the text is in the result
            return ended;
        } catch (IOException e) {
            throw new UncheckedIOException("removing the output of " + List.of(command), e);
        }
    }

    public Ended await(Duration longest) {
        try {
            if (!process.waitFor(longest.toMillis(), TimeUnit.MILLISECONDS)) {
                throw new AssertionError("timed out after " + longest + "; output:\n" + text() + Standstill.report());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError("interrupted while waiting for a process", e);
        }
        return new Ended(process.exitValue(), text(), Duration.ofNanos(System.nanoTime() - began));
    }

    long pid() {
        return process.pid();
    }

    boolean alive() {
        return process.isAlive();
    }

    /** Sends SIGKILL and waits for the process to exit. */
    void kill() {
        process.destroyForcibly();
        process.onExit().join();
    }

    public String text() {
        try {
            return Files.readString(output);
        } catch (IOException e) {
            throw new UncheckedIOException("reading " + output, e);
        }
    }

    @Override
    public void close() {
        process.destroy();
        try {
            if (!process.waitFor(10, TimeUnit.SECONDS)) {
                kill();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            kill();
        }
    }

    /** The result of a process that has exited. */
    public record Ended(int code, String output, Duration took) {
        public JsonNode json() {
            try {
                return new ObjectMapper().readTree(mustSucceed().output());
            } catch (IOException e) {
                throw new UncheckedIOException("not JSON: " + output, e);
            }
        }

        public Ended mustSucceed() {
            return mustExit(0);
        }

        public Ended mustExit(int expected) {
            if (code != expected) {
                throw new AssertionError("exit code " + code + " instead of " + expected + "; output:\n" + output);
            }
            return this;
        }
    }
}
