package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostException.Kind;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs a short command over a single channel. */
final class CommandRun {
    /** The exit codes of timeout(1) for a command that was terminated or killed. */
    private static final int TIMED_OUT = 124;

    private static final int KILLED = 137;
    private static final int PATIENCE_SECONDS = 20;

    private final Shell shell;
    private final HostAddress at;
    private final Executor threads;
    private final Command command;

    CommandRun(Shell shell, Executor threads, Command command) {
        this.shell = shell;
        this.at = shell.address();
        this.threads = threads;
        this.command = command;
    }

    CommandResult run() {
        return run(stdin -> {});
    }

    /** @param input writes the script's standard input */
    CommandResult run(Consumer<OutputStream> input) {
        var script = ("export LC_ALL=C HOME=/root\n" + ShellText.exports(command.environment()) + command.script())
                .getBytes(StandardCharsets.UTF_8);
        long start = System.nanoTime();
        try (var channel = shell.open(RemoteBash.commandLine(at, script.length, command.timeout()))) {
            var stdout = BoundedBytes.collect(channel.stdout(), threads);
            var stderr = BoundedBytes.collect(channel.stderr(), threads);
            new CommandInput(channel.stdin()).send(script, input);
            long deadline =
                    start + command.timeout().plusSeconds(PATIENCE_SECONDS).toNanos();
            var out = await(stdout, deadline);
            var err = await(stderr, deadline);
            return result(channel.exitCode(), out, err, System.nanoTime() - start);
        } catch (IOException e) {
            throw Failures.broken(at, "running " + command.name(), e);
        }
    }

    private String await(CompletableFuture<String> output, long deadline) throws IOException {
        try {
            return output.get(Math.max(0, deadline - System.nanoTime()), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            throw Failures.interrupted(at, "running " + command.name(), e);
        } catch (TimeoutException e) {
            throw timedOut(e);
        } catch (ExecutionException e) {
            throw new IOException(Failures.reason(e), e);
        }
    }

    private CommandResult result(int exitCode, String stdout, String stderr, long nanos) {
        int ready = stdout.indexOf(RemoteBash.READY + "\n");
        if (ready < 0) {
            RemoteBash.anotherUser(at, stdout + stderr).ifPresent(refusal -> {
                throw refusal;
            });
            throw RemoteBash.notRoot(at, stderr + "\n" + stdout);
        }
        boolean over = nanos >= command.timeout().toNanos();
        if (over && (exitCode == TIMED_OUT || exitCode == KILLED)) {
            throw timedOut(null);
        }
        return new CommandResult(exitCode, stdout.substring(ready + RemoteBash.READY.length() + 1), stderr);
    }

    private HostException timedOut(@Nullable Exception cause) {
        return Failures.of(
                Kind.TIMED_OUT,
                at,
                command.name() + " on " + Failures.where(at) + " timed out after "
                        + command.timeout().toSeconds() + " s and was killed.",
                "Check the host's load and disks, and that its login scripts (.bashrc, .profile) do not hang. Then retry.",
                cause);
    }
}
