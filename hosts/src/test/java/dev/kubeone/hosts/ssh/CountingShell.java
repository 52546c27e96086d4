package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts round trips without a clock: two to open a channel and start its command, and one for each message to it. */
record CountingShell(Shell real, AtomicInteger roundTrips) implements Shell {

    @Override
    public HostAddress address() {
        return real.address();
    }

    @Override
    public Channel open(String commandLine) {
        roundTrips.addAndGet(2);
        var channel = real.open(commandLine);
        return new Counted(channel, channel.stdout(), channel.stderr(), new FilterOutputStream(channel.stdin()) {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                // A heartbeat has one byte, and nothing waits for an answer to it.
                if (length > 1) {
                    roundTrips.incrementAndGet();
                }
                out.write(bytes, offset, length);
            }
        });
    }

    private record Counted(Channel real, InputStream stdout, InputStream stderr, OutputStream stdin)
            implements Channel {
        @Override
        public int exitCode() throws IOException {
            return real.exitCode();
        }

        @Override
        public void kill() throws IOException {
            real.kill();
        }

        @Override
        public void close() {
            real.close();
        }
    }
}
