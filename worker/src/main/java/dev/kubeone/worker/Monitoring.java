package dev.kubeone.worker;

import dev.kubeone.hosts.ssh.LocalHosts;
import dev.kubeone.hosts.ssh.SshHosts;
import dev.kubeone.steps.step.StepServices;
import dev.kubeone.worker.metrics.ClusterMetrics;
import dev.kubeone.worker.metrics.Endpoint;
import dev.kubeone.worker.metrics.Metrics;
import dev.kubeone.worker.metrics.WorkMetrics;
import dev.kubeone.workflows.connection.ServerProfile;
import dev.kubeone.workflows.connection.TemporalConnection;
import io.grpc.StatusRuntimeException;
import io.temporal.api.workflowservice.v1.GetSystemInfoRequest;
import io.temporal.common.interceptors.WorkerInterceptor;
import io.temporal.worker.WorkerFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Serves the worker's metrics and health checks at the configured address. */
final class Monitoring implements AutoCloseable {
    private static final long ANSWER_SECONDS = 2;

    private final InetSocketAddress address;
    private final Metrics metrics = new Metrics();
    private @Nullable ClusterMetrics clusters;
    private @Nullable Endpoint endpoint;

    Monitoring(InetSocketAddress address) {
        this.address = address;
    }

    ServerProfile measured(ServerProfile server) {
        return server.measuredBy(metrics.temporal());
    }

    WorkerInterceptor interceptor() {
        return new WorkMetrics(metrics);
    }

    /** @throws IllegalArgumentException if the address cannot be bound */
    void start(TemporalConnection connection, WorkerFactory factory, String queue, StepServices services) {
        var hosts = services.hosts();
        if (hosts instanceof LocalHosts all && all.remote() instanceof SshHosts ssh) {
            metrics.sshConnections(ssh, SshHosts::connections);
        }
        try {
            endpoint = new Endpoint(address, metrics, () -> ended(factory), () -> silent(connection));
        } catch (IOException cause) {
            throw WorkerConfig.wrong(
                    "KUBEONE_MONITORING",
                    address.getHostString() + ":" + address.getPort(),
                    "an available local address (" + cause.getMessage() + ")",
                    cause);
        }
        // The test server does not support listing runs.
        if (!connection.isTestServer()) {
            clusters = new ClusterMetrics(metrics, connection.client(), queue, services.backups());
            clusters.start();
        }
    }

    private static Optional<String> ended(WorkerFactory factory) {
        return factory.isShutdown() ? Optional.of("the worker is shutting down") : Optional.empty();
    }

    private static Optional<String> silent(TemporalConnection connection) {
        try {
            var unused = connection
                    .stubs()
                    .blockingStub()
                    .withDeadlineAfter(ANSWER_SECONDS, TimeUnit.SECONDS)
                    .getSystemInfo(GetSystemInfoRequest.getDefaultInstance());
            return Optional.empty();
        } catch (StatusRuntimeException cause) {
            return Optional.of("the Temporal server at " + connection.address() + " does not respond: "
                    + cause.getStatus().getCode());
        }
    }

    @Override
    public void close() {
        if (clusters != null) {
            clusters.close();
        }
        if (endpoint != null) {
            endpoint.close();
        }
        metrics.close();
    }
}
