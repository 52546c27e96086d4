package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts command lines as processes of this machine. */
record LocalShell(HostAddress address) implements Shell {
    private static final Logger LOG = LoggerFactory.getLogger(LocalShell.class);
    private static final int SECONDS_UNTIL_EXIT = 15;

    @Override
    public Channel open(String commandLine) {
        var builder = new ProcessBuilder("/bin/sh", "-c", "exec " + commandLine).directory(new File("/"));
        // Like an SSH login, a command does not inherit the worker's variables, which may contain secrets.
        builder.environment().clear();
        builder.environment().put("PATH", "/usr/local/bin:/usr/bin:/bin");
        try {
            return new Child(builder.start());
        } catch (IOException e) {
            throw Failures.of(
                    HostException.Kind.UNREACHABLE,
                    address,
                    "Could not start a shell on " + Failures.where(address) + ": " + Failures.reason(e) + ".",
                    "Check /bin/sh, free memory and the process limit.",
                    e);
        }
    }

    private record Child(Process process) implements Channel {

        @Override
        public InputStream stdout() {
            return process.getInputStream();
        }

        @Override
        public InputStream stderr() {
            return process.getErrorStream();
        }

        @Override
        public OutputStream stdin() {
            return process.getOutputStream();
        }

        @Override
        public int exitCode() throws IOException {
            try {
                if (!process.waitFor(SECONDS_UNTIL_EXIT, TimeUnit.SECONDS)) {
                    throw new IOException("the command closed its output but did not exit");
                }
                return process.exitValue();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while waiting for the command to exit", e);
            }
        }

        @Override
        public void kill() {
            process.toHandle().destroyForcibly();
        }

        /** Like a closed SSH channel, sends no signal: a command has a timeout, and a job's runner exits at EOF. */
        @Override
        public void close() {
            try {
                stdin().close();
            } catch (IOException e) {
                LOG.debug("Error closing the input of a command: {}", e.toString());
            }
        }
    }
}
