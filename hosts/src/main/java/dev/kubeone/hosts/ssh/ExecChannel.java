package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostException;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.SSHException;
import net.schmizz.sshj.connection.channel.OpenFailException;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.Signal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A command running on a host, with its standard streams. */
final class ExecChannel implements Shell.Channel {
    private static final Logger LOG = LoggerFactory.getLogger(ExecChannel.class);
    private static final int SECONDS_UNTIL_EXIT_STATUS = 15;

    /** After this many consecutive refusals with no session open, the host is assumed to allow no sessions. */
    private static final int REFUSALS = 10;

    private final SshConnection connection;
    private final Executor threads;
    private final Session session;
    private final Session.Command command;

    private ExecChannel(SshConnection connection, Executor threads, Session session, Session.Command command) {
        this.connection = connection;
        this.threads = threads;
        this.session = session;
        this.command = command;
    }

    static ExecChannel open(SshConnection connection, Executor threads, String commandLine) {
        acquire(connection);
        boolean opened = false;
        try {
            var channel = connection.opened(client -> exec(connection, threads, client, commandLine));
            opened = true;
            connection.granted();
            return channel;
        } catch (OpenFailException e) {
            throw Failures.of(
                    HostException.Kind.UNREACHABLE,
                    connection.address(),
                    Failures.where(connection.address()) + " accepted the login but refused to open a session.",
                    "Set MaxSessions to at least 1 in sshd_config. For other causes, check the sshd log on the host.",
                    e);
        } catch (IOException e) {
            throw Failures.unreachable(connection.address(), "failed to open a session", e);
        } finally {
            if (!opened) {
                connection.sessions().release();
            }
        }
    }

    private static void acquire(SshConnection connection) {
        try {
            connection.sessions().acquire();
        } catch (InterruptedException e) {
            throw Failures.interrupted(connection.address(), "waiting for a free session", e);
        }
    }

    private static ExecChannel exec(SshConnection connection, Executor threads, SSHClient client, String commandLine)
            throws IOException {
        var session = session(connection, client);
        try {
            return new ExecChannel(connection, threads, session, session.exec(commandLine));
        } catch (IOException e) {
            threads.execute(() -> close(session));
            throw e;
        }
    }

    /** Retries because a host can have a low MaxSessions, and sshd briefly continues to count a closed session. */
    private static Session session(SshConnection connection, SSHClient client) throws IOException {
        var refusals = 0;
        while (true) {
            try {
                return ChannelOutput.session(client);
            } catch (OpenFailException e) {
                refusals = connection.awaitEndOfSession() ? 0 : refusals + 1;
                if (refusals == REFUSALS) {
                    throw e;
                }
            }
        }
    }

    @Override
    public InputStream stdout() {
        return command.getInputStream();
    }

    @Override
    public InputStream stderr() {
        return command.getErrorStream();
    }

    @Override
    public OutputStream stdin() {
        return command.getOutputStream();
    }

    @Override
    public int exitCode() throws IOException {
        command.join(SECONDS_UNTIL_EXIT_STATUS, TimeUnit.SECONDS);
        if (command.getExitStatus() != null) {
            return command.getExitStatus();
        }
        if (command.getExitSignal() != null) {
            return 128 + 9;
        }
        throw new SSHException("the host returned no exit status");
    }

    @Override
    public void kill() throws IOException {
        command.signal(Signal.KILL);
    }

    /** Closes the channel without waiting for the host to acknowledge. */
    @Override
    public void close() {
        threads.execute(() -> {
            close(session);
            connection.released();
        });
    }

    /** Waits a round trip for the host's acknowledgment. */
    static void close(Closeable channel) {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.debug("Error closing an SSH channel: {}", e.toString());
        }
    }
}
