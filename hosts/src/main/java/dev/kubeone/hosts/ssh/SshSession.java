package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.Command;
import dev.kubeone.hosts.CommandResult;
import dev.kubeone.hosts.HostAddress;
import dev.kubeone.hosts.HostException;
import dev.kubeone.hosts.HostSession;
import dev.kubeone.hosts.Job;
import dev.kubeone.hosts.JobResult;
import dev.kubeone.hosts.OutputListener;
import dev.kubeone.hosts.Tunnel;
import java.io.IOException;
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import net.schmizz.sshj.connection.channel.OpenFailException;

/** A {@link HostSession} over a shared SSH connection. */
final class SshSession implements HostSession {
    private final SshConnection connection;
    private final Shell shell;
    private final Executor threads;
    private final CountDownLatch closed;

    SshSession(SshConnection connection, Shell shell, Executor threads, CountDownLatch closed) {
        this.connection = connection;
        this.shell = shell;
        this.threads = threads;
        this.closed = closed;
    }

    @Override
    public HostAddress address() {
        return shell.address();
    }

    @Override
    public CommandResult run(Command command) {
        try {
            return new CommandRun(shell, threads, command).run();
        } catch (HostException e) {
            if (e.kind() == HostException.Kind.NO_SUDO) {
                // Group membership is fixed at login, so reconnect to pick up any fix.
                connection.close();
            }
            throw e;
        }
    }

    @Override
    public CommandResult stream(Command command, OutputStream sink) {
        return new CommandStream(shell, threads, command).into(sink);
    }

    @Override
    public CommandResult upload(Command command, Consumer<OutputStream> source) {
        return new CommandRun(shell, threads, command).run(source);
    }

    @Override
    public JobResult runJob(Job job, OutputListener output) {
        return new JobRun(shell, threads, closed, job, output).run();
    }

    @Override
    public Tunnel openTunnel(String remoteHost, int remotePort) {
        return PortForward.open(connection, threads, remoteHost, remotePort);
    }

    @Override
    public boolean forwards(String remoteHost, int remotePort) {
        if (permitted(remoteHost, remotePort)) {
            return true;
        }
        // sshd settings are fixed at login, so reconnect in case they have changed.
        connection.close();
        return permitted(remoteHost, remotePort);
    }

    private boolean permitted(String remoteHost, int remotePort) {
        try {
            var channel = connection.opened(client -> client.newDirectConnection(remoteHost, remotePort));
            threads.execute(() -> ExecChannel.close(channel));
            return true;
        } catch (OpenFailException e) {
            return e.getReason() != OpenFailException.Reason.ADMINISTRATIVELY_PROHIBITED;
        } catch (IOException e) {
            throw Failures.broken(address(), "testing port forwarding", e);
        }
    }
}
