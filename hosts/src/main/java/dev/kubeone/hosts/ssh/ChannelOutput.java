package dev.kubeone.hosts.ssh;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.time.Duration;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.connection.ConnectionException;
import net.schmizz.sshj.connection.channel.Channel;
import net.schmizz.sshj.connection.channel.direct.DirectConnection;

/**
 * Writes to an SSH channel, never more than its window accepts.
 *
 * <p>When the window is full, sshj waits while it holds the stream's lock. The connection's only reader needs that lock
 * if the host closes the channel, so every channel of the connection would hang. This class waits outside the lock.
 */
final class ChannelOutput extends OutputStream {
    private static final Duration LONGEST_STALL = Duration.ofMinutes(5);

    private final Channel channel;
    private final OutputStream stream;

    ChannelOutput(Channel channel, OutputStream stream) {
        this.channel = channel;
        this.stream = stream;
    }

    /** Opens a forwarded connection whose output is written in this way. */
    static DirectConnection forward(SSHClient client, String host, int port) throws IOException {
        var forwarded = new DirectConnection(client.getConnection(), host, port) {
            @Override
            public OutputStream getOutputStream() {
                return new ChannelOutput(this, super.getOutputStream());
            }
        };
        forwarded.open();
        return forwarded;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (var sent = 0; sent < length; ) {
            var count = (int) Math.min(length - sent, awaitWindow());
            stream.write(bytes, offset + sent, count);
            // Buffered bytes would not be subtracted from the window yet.
            stream.flush();
            sent += count;
        }
    }

    private long awaitWindow() throws IOException {
        var start = System.nanoTime();
        while (channel.getRemoteWinSize() == 0) {
            if (!channel.isOpen()) {
                throw new ConnectionException("the channel is closed");
            }
            if (System.nanoTime() - start > LONGEST_STALL.toNanos()) {
                throw new ConnectionException(
                        "the host accepted no data for " + LONGEST_STALL.toMinutes() + " minutes");
            }
            try {
                // sshj has no way to wait for the window without the lock.
                Thread.sleep(1);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("interrupted while waiting for the host to accept data");
            }
        }
        return channel.getRemoteWinSize();
    }

    @Override
    public void close() throws IOException {
        stream.close();
    }
}
