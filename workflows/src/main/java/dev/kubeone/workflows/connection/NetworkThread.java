package dev.kubeone.workflows.connection;

import io.grpc.ManagedChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.EventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.MultiThreadIoEventLoopGroup;
import io.grpc.netty.shaded.io.netty.channel.nio.NioIoHandler;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import io.grpc.netty.shaded.io.netty.util.concurrent.DefaultThreadFactory;
import java.util.concurrent.TimeUnit;

/**
 * The I/O thread of a connection, which stops when the connection is closed. The shared gRPC threads linger for a
 * second, and an exiting JVM waits 300 ms for threads that it cannot stop.
 */
final class NetworkThread implements AutoCloseable {
    private static final long LONGEST_END_MS = 1000;

    private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(
            1, new DefaultThreadFactory("temporal-connection", true), NioIoHandler.newFactory());

    void serve(ManagedChannelBuilder<?> channel) {
        if (channel instanceof NettyChannelBuilder netty) {
            netty.eventLoopGroup(loop).channelType(NioSocketChannel.class);
        }
    }

    @Override
    public void close() {
        loop.shutdownGracefully(0, 0, TimeUnit.MILLISECONDS)
                .awaitUninterruptibly(LONGEST_END_MS, TimeUnit.MILLISECONDS);
    }
}
