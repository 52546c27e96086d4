package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException.Kind;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Runs a command and streams its output, with no size limit. */
final class CommandStream {
    /** The host is considered unresponsive after this long without output. */
    private static final int SILENCE_SECONDS = 60;

    private static final byte[] MARK = (RemoteBash.READY + "\n").getBytes(StandardCharsets.UTF_8);
    private static final int LONGEST_BANNER = 64 * 1024;

    private final Shell shell;
    private final HostAddress at;
    private final Executor threads;
    private final Command command;
    private final ByteArrayOutputStream banner = new ByteArrayOutputStream();
    private boolean ready;

    CommandStream(Shell shell, Executor threads, Command command) {
        this.shell = shell;
        this.at = shell.address();
        this.threads = threads;
        this.command = command;
    }

    CommandResult into(OutputStream sink) {
        var script = ("export LC_ALL=C HOME=/root\n" + ShellText.exports(command.environment()) + command.script())
                .getBytes(StandardCharsets.UTF_8);
        try (var channel = shell.open(RemoteBash.commandLine(at, script.length, command.timeout()));
                var pump = StreamPump.start(channel.stdout(), threads)) {
            var stderr = BoundedBytes.collect(channel.stderr(), threads);
            try (var stdin = channel.stdin()) {
                stdin.write(script);
            }
            copy(pump, sink);
            var said = stderr.get(SILENCE_SECONDS, TimeUnit.SECONDS);
            if (!ready) {
                throw RemoteBash.notRoot(at, banner.toString(StandardCharsets.UTF_8) + said);
            }
            return new CommandResult(channel.exitCode(), "", said);
        } catch (InterruptedException e) {
            throw Failures.interrupted(at, "running " + command.name(), e);
        } catch (IOException | java.util.concurrent.ExecutionException | java.util.concurrent.TimeoutException e) {
            throw Failures.broken(
                    at, "running " + command.name(), e instanceof IOException io ? io : new IOException(e));
        }
    }

    private void copy(StreamPump pump, OutputStream sink) throws IOException, InterruptedException {
        while (true) {
            var piece = pump.next(SILENCE_SECONDS, TimeUnit.SECONDS).orElseThrow(this::silent);
            if (piece.length == 0) {
                return;
            }
            var content = ready ? piece : afterMark(piece);
            try {
                sink.write(content);
            } catch (IOException e) {
                // This is a local failure, not a host failure, so leave it to the caller.
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns the bytes after the ready marker, or no bytes if the marker has not arrived yet. */
    private byte[] afterMark(byte[] piece) throws IOException {
        banner.writeBytes(piece);
        var bytes = banner.toByteArray();
        for (var from = 0; from + MARK.length <= bytes.length; from++) {
            if (Arrays.equals(bytes, from, from + MARK.length, MARK, 0, MARK.length)) {
                ready = true;
                return Arrays.copyOfRange(bytes, from + MARK.length, bytes.length);
            }
        }
        if (bytes.length > LONGEST_BANNER) {
            throw new IOException("too much login output before the script started");
        }
        return new byte[0];
    }

    private RuntimeException silent() {
        return Failures.of(
                Kind.TIMED_OUT,
                at,
                command.name() + " on " + Failures.where(at) + " produced no output for " + SILENCE_SECONDS + " s.",
                "Check the host's load, disks and network, then retry.",
                null);
    }
}
