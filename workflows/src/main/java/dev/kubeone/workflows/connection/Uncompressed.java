package dev.kubeone.workflows.connection;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.MethodDescriptor;

/** Turns off the SDK's gzip compression for calls that carry encrypted data, where it only costs time. */
public final class Uncompressed implements ClientInterceptor {

    /** Set this on a stub. The server compresses a response only if the request was compressed. */
    public static final CallOptions.Key<Boolean> OPTION = CallOptions.Key.createWithDefault("uncompressed", false);

    Uncompressed() {}

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return next.newCall(method, options.getOption(OPTION) ? options.withCompression(null) : options);
    }
}
