package dev.kubeone.workflows.orchestration;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.temporal.api.testservice.v1.TestServiceGrpc;
import io.temporal.api.testservice.v1.UnlockTimeSkippingRequest;
import io.temporal.api.workflowservice.v1.PollActivityTaskQueueResponse;
import java.util.concurrent.TimeUnit;

/**
 * Keeps time skipping after an activity is cancelled in its queue. The test server of SDK 1.38 locks its clock for each queued task,
 * and keeps that lock when it drops the task. It then ends a poll early without a task, at which this releases the lock.
 */
final class DroppedActivityTasks implements ClientInterceptor {
    /** A poll of an empty queue also ends without a task, but only after a minute. */
    private static final int EARLY_SECONDS = 55;

    private volatile boolean stopped;

    /** Call this before the server stops, because that ends all polls early. */
    void stop() {
        stopped = true;
    }

    @Override
    public <Q, R> ClientCall<Q, R> interceptCall(MethodDescriptor<Q, R> method, CallOptions options, Channel server) {
        return new SimpleForwardingClientCall<>(server.newCall(method, options)) {
            @Override
            public void start(Listener<R> listener, Metadata headers) {
                super.start(unlocking(listener, server), headers);
            }
        };
    }

    private <R> ClientCall.Listener<R> unlocking(ClientCall.Listener<R> listener, Channel server) {
        var early = Deadline.after(EARLY_SECONDS, TimeUnit.SECONDS);
        return new SimpleForwardingClientCallListener<>(listener) {
            @Override
            public void onMessage(R response) {
                if (response instanceof PollActivityTaskQueueResponse poll
                        && poll.getTaskToken().isEmpty()
                        && !early.isExpired()
                        && !stopped) {
                    TestServiceGrpc.newBlockingStub(server)
                            .unlockTimeSkipping(UnlockTimeSkippingRequest.getDefaultInstance());
                }
                super.onMessage(response);
            }
        };
    }
}
