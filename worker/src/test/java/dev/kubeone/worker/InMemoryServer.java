package dev.kubeone.worker;

import dev.kubeone.testing.DevServer;
import dev.kubeone.testing.TestServer;
import io.grpc.Server;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import io.temporal.internal.testservice.GRPCServerHelper;
import io.temporal.internal.testservice.TestServicesStarter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;

/** The Java SDK's Temporal server, on a loopback port. It needs only a JDK, and cannot be restarted. */
final class InMemoryServer implements TestServer {
    private final int port = DevServer.freePort();
    private final TestServicesStarter services = new TestServicesStarter(true, 0);
    private final Server server;

    InMemoryServer() {
        var builder = NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        GRPCServerHelper.registerServicesAndHealthChecks(services.getServices(), builder);
        try {
            server = builder.build().start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Moves the server's clock. Its API does that only while no activity is running. */
    void skip(Duration time) throws ReflectiveOperationException {
        var field = TestServicesStarter.class.getDeclaredField("selfAdvancingTimer");
        field.setAccessible(true);
        var skip = field.getType().getMethod("skip", Duration.class);
        skip.setAccessible(true);
        skip.invoke(field.get(services), time);
    }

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
        server.shutdownNow();
        services.close();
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
