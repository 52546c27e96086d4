package dev.kubeone.workflows.connection;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;

/**
 * Makes calls to an unreachable server wait until their deadline instead of failing immediately. Otherwise, a worker
 * would retry its polls with exponential backoff and, after a one-minute outage, could stay idle for up to another
 * minute.
 */
final class WaitingForServer implements ClientInterceptor {
    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.withWaitForReady());
    }
}
