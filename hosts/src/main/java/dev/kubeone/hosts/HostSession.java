package dev.kubeone.hosts;

import java.io.OutputStream;
import java.util.function.Consumer;

/** A session with one host. All methods block, are interruptible, and throw {@link HostException} on failure. */
public interface HostSession {

    HostAddress address();

    /**
     * Runs a short command as root and waits for it. A nonzero exit code is returned, not thrown.
     *
     * @throws HostException if the host is unreachable, authentication fails, or the command times out
     */
    CommandResult run(Command command);

    /**
     * Runs a short command as root and streams its standard output, with no size limit and bounded memory use. The
     * output is not redacted.
     *
     * @return the exit code and standard error; standard output is written only to the sink
     * @throws HostException as for {@link #run}; the sink may have received partial output
     * @throws java.io.UncheckedIOException if writing to the sink fails
     */
    CommandResult stream(Command command, OutputStream sink);

    /**
     * Runs a short command as root and streams data to its standard input, with no size limit and bounded memory use.
     * The input ends early if the source or the connection fails, so the command must verify what it has received.
     *
     * @throws HostException as for {@link #run}; exceptions of the source are passed on
     */
    CommandResult upload(Command command, Consumer<OutputStream> source);

    /**
     * Runs a job as root so that it succeeds at most once, even if this process or the connection fails. Starts the
     * job, attaches to it if it is running, or returns its recorded result if it has succeeded. A job that failed or
     * was interrupted by a reboot is restarted.
     *
     * <p>Interrupting the calling thread detaches from the job, which continues to run.
     *
     * @param output receives each redacted output line, or null about once a second if there is no output, so that the
     *     caller can send heartbeats
     * @throws HostException if the host is unreachable, rejects a stale fencing token, or the job times out, in which
     *     case it is stopped
     */
    JobResult runJob(Job job, OutputListener output);

    /**
     * Forwards a local loopback port to an address that is reachable from the host.
     *
     * @throws HostException if the host is unreachable
     */
    Tunnel openTunnel(String remoteHost, int remotePort);

    /**
     * Whether sshd permits forwarding to an address, even if nothing is listening there. After a refusal, reconnects
     * and checks again, which terminates other uses of the connection.
     *
     * @throws HostException if the host is unreachable
     */
    boolean forwards(String remoteHost, int remotePort);
}
