package dev.kubeone.worker;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.TestServer;
import io.temporal.testserver.TestServer.PortBoundTestServer;

/** The Java SDK's Temporal server, on a loopback port. It needs only a JDK, and cannot be restarted. */
final class InMemoryServer implements TestServer {
    private final int port = DevServer.freePort();
    private final PortBoundTestServer server = io.temporal.testserver.TestServer.createPortBoundServer(port);

    @Override
    public String address() {
        return "127.0.0.1:" + port;
    }

    @Override
    public void start() {
        throw new UnsupportedOperationException("a restart would lose all runs");
    }

    @Override
    public void kill() {
        server.close();
    }

    @Override
    public void mustRun() {
        // It runs in the test's own process.
    }

    @Override
    public void close() {
        kill();
    }
}
