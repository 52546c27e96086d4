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
import java.io.OutputStream;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A {@link HostSession} with this machine. */
final class LocalSession implements HostSession {
    private final HostAddress address;
    private final Supplier<Shell> shell;
    private final Executor threads;
    private final CountDownLatch closed;

    /** @param shell throws {@link HostException} if this machine may not be used */
    LocalSession(HostAddress address, Supplier<Shell> shell, Executor threads, CountDownLatch closed) {
        this.address = address;
        this.shell = shell;
        this.threads = threads;
        this.closed = closed;
    }

    @Override
    public HostAddress address() {
        return address;
    }

    @Override
    public CommandResult run(Command command) {
        return new CommandRun(shell.get(), threads, command).run();
    }

    @Override
    public CommandResult stream(Command command, OutputStream sink) {
        return new CommandStream(shell.get(), threads, command).into(sink);
    }

    @Override
    public CommandResult upload(Command command, Consumer<OutputStream> source) {
        return new CommandRun(shell.get(), threads, command).run(source);
    }

    @Override
    public JobResult runJob(Job job, OutputListener output) {
        return new JobRun(shell.get(), threads, closed, job, output).run();
    }

    /** A loopback port of this machine needs no forwarding. */
    @Override
    public Tunnel openTunnel(String remoteHost, int remotePort) {
        if (!forwards(remoteHost, remotePort)) {
            throw Failures.of(
                    HostException.Kind.UNREACHABLE,
                    address,
                    Failures.where(address) + " does not forward connections to " + remoteHost + ".",
                    "Connect to it directly.",
                    null);
        }
        return new OwnPort(remotePort);
    }

    @Override
    public boolean forwards(String remoteHost, int remotePort) {
        return shell.get().address().local() && remoteHost.equals("127.0.0.1");
    }

    private record OwnPort(int localPort) implements Tunnel {

        @Override
        public void close() {
            // The port belongs to the process that listens on it.
        }
    }
}
