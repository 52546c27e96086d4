package dev.kubeone.workflows.connection;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;
import io.temporal.serviceclient.RpcRetryOptions;
import io.temporal.serviceclient.WorkflowServiceStubsOptions;
import java.time.Duration;

/** Timeouts for calls to an unresponsive Temporal server. */
public enum RpcDeadlines {
    /** For interactive commands, which report an unresponsive server within seconds. */
    COMMAND(Duration.ofSeconds(10), Duration.ofSeconds(3), Duration.ofSeconds(3)) {
        @Override
        RpcRetryOptions.Builder retries() {
            return super.retries().setInitialInterval(Duration.ofMillis(100)).setMaximumInterval(Duration.ofSeconds(1));
        }
    },

    /** For workers, which wait out a server restart or move so that completed steps are not repeated. */
    WORKER(Duration.ofSeconds(30), Duration.ofSeconds(10), Duration.ofMinutes(5)) {
        @Override
        void bound(WorkflowServiceStubsOptions.Builder options) {
            super.bound(options);
            options.addGrpcClientInterceptor(new WaitingForServer()).setConnectionBackoffResetFrequency(RECONNECT);
        }
    };

    /** The maximum delay before a worker notices that the server is available again. */
    private static final Duration RECONNECT = Duration.ofSeconds(1);

    private static final Duration CALL = Duration.ofSeconds(10);

    private final Duration first;
    private final Duration query;
    private final Duration retries;

    RpcDeadlines(Duration first, Duration query, Duration retries) {
        this.first = first;
        this.query = query;
        this.retries = retries;
    }

    /** The timeout for the first response. */
    Duration first() {
        return first;
    }

    /** Both limits are required. With only a per-attempt deadline, the call is retried for a minute. */
    void bound(WorkflowServiceStubsOptions.Builder options) {
        options.setRpcRetryOptions(retries().validateBuildWithDefaults())
                .setRpcTimeout(CALL)
                .setRpcQueryTimeout(query)
                .setSystemInfoTimeout(first);
    }

    RpcRetryOptions.Builder retries() {
        return RpcRetryOptions.newBuilder().setExpiration(retries);
    }

    /**
     * Makes calls to an unreachable server wait until their deadline instead of failing immediately. Otherwise, a worker
     * would retry its polls with exponential backoff and, after a one-minute outage, could stay idle for up to another
     * minute.
     */
    static final class WaitingForServer implements ClientInterceptor {
        @Override
        public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
            return next.newCall(method, options.withWaitForReady());
        }
    }
}
