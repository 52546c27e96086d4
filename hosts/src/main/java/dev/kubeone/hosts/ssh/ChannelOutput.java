package dev.kubeone.hosts.ssh;

import java.io.IOException;
import java.io.OutputStream;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.channel.Window;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.connection.channel.direct.SessionChannel;
import org.jspecify.annotations.Nullable;

/**
 * Writes to an SSH channel, never more than its window accepts.
 *
 * <p>When the window is full, sshj waits while it holds the stream's lock. The connection's only reader needs that lock
 * if the host closes the channel, so every channel of the connection would hang. This class waits outside the lock.
 */
final class ChannelOutput extends OutputStream {
    private final Window.Remote window;
    private final OutputStream stream;

    private ChannelOutput(Window.Remote window, OutputStream stream) {
        this.window = window;
        this.stream = stream;
    }

    /** Opens a session whose standard input is written in this way. */
    static Session session(SSHClient client) throws IOException {
        var session = new SessionChannel(client.getConnection(), client.getRemoteCharset()) {
            @Override
            public OutputStream getOutputStream() {
                return new ChannelOutput(rwin, super.getOutputStream());
            }

            @Override
            protected void finishOff() {
                super.finishOff();
                wakeWriter(rwin);
            }
        };
        session.open();
        return session;
    }

    /** Opens a forwarded connection whose output is written in this way. */
    static DirectConnection forward(SSHClient client, String host, int port) throws IOException {
        var forwarded = new DirectConnection(client.getConnection(), host, port) {
            @Override
            public OutputStream getOutputStream() {
                return new ChannelOutput(rwin, super.getOutputStream());
            }

            @Override
            protected void finishOff() {
                super.finishOff();
                wakeWriter(rwin);
            }
        };
        forwarded.open();
        return forwarded;
    }

    /** The writer then finds the channel closed, and sends nothing. A channel that never opened has no window. */
    private static void wakeWriter(Window.@Nullable Remote window) {
        if (window != null) {
            window.expand(1);
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (var sent = 0; sent < length; ) {
            var count = (int) Math.min(length - sent, window.awaitExpansion(0));
            stream.write(bytes, offset + sent, count);
            // Buffered bytes would not be subtracted from the window yet.
            stream.flush();
            sent += count;
        }
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
