package dev.kubeone.hosts.ssh;

import dev.kubeone.hosts.HostAddress;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/** Starts command lines on a host, over SSH or as a process of this machine. */
interface Shell {

    HostAddress address();

    /** @throws dev.kubeone.hosts.HostException if the command line cannot be started */
    Channel open(String commandLine);

    /** A running command with its standard streams. */
    interface Channel extends AutoCloseable {

        InputStream stdout();

        InputStream stderr();

        OutputStream stdin();

        /** Call this after both streams reach EOF. The code is 128 or higher if a signal killed the command. */
        int exitCode() throws IOException;

        /** Sends SIGKILL, which a host may ignore. */
        void kill() throws IOException;

        @Override
        void close();
    }
}
