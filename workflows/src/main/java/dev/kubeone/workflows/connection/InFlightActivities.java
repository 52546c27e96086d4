package dev.kubeone.workflows.connection;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.temporal.api.workflowservice.v1.PollActivityTaskQueueResponse;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCanceledRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskFailedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedResponse;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks the activities that the server has dispatched to this process, from the poll response until the server accepts
 * the result. An activity that the server considers started but that is not tracked here was lost in transit.
 */
public final class InFlightActivities implements ClientInterceptor {
    private final Map<ByteString, Attempt> byToken = new ConcurrentHashMap<>();

    private record Attempt(String run, String activity, int number) {}

    InFlightActivities() {}

    /**
     * Returns whether this process is executing the given attempt.
     *
     * @param run the workflow run ID
     * @param activity the activity ID within that run
     */
    public boolean has(String run, String activity, int attempt) {
        return byToken.containsValue(new Attempt(run, activity, attempt));
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            private ByteString reported = ByteString.EMPTY;

            @Override
            public void sendMessage(Q message) {
                reported = reported(message);
                super.sendMessage(message);
            }

            @Override
            public void start(Listener<A> listener, Metadata headers) {
                super.start(
                        new SimpleForwardingClientCallListener<>(listener) {
                            @Override
                            public void onMessage(A message) {
                                taken(message);
                                super.onMessage(message);
                            }

                            @Override
                            public void onClose(Status status, Metadata trailers) {
                                if (status.isOk() || status.getCode() == Status.Code.NOT_FOUND) {
                                    byToken.remove(reported);
                                }
                                super.onClose(status, trailers);
                            }
                        },
                        headers);
            }
        };
    }

    private void taken(Object message) {
        if (message instanceof PollActivityTaskQueueResponse task) {
            taken(task);
        } else if (message instanceof RespondWorkflowTaskCompletedResponse completed) {
            completed.getActivityTasksList().forEach(this::taken);
        }
    }

    private void taken(PollActivityTaskQueueResponse task) {
        // An empty token means that the poll returned no task.
        if (!task.getTaskToken().isEmpty()) {
            byToken.put(
                    task.getTaskToken(),
                    new Attempt(task.getWorkflowExecution().getRunId(), task.getActivityId(), task.getAttempt()));
        }
    }

    /** Returns the token of the activity whose result the message reports, or an empty token. */
    private static ByteString reported(Object message) {
        if (message instanceof RespondActivityTaskCompletedRequest completed) {
            return completed.getTaskToken();
        }
        if (message instanceof RespondActivityTaskFailedRequest failed) {
            return failed.getTaskToken();
        }
        return message instanceof RespondActivityTaskCanceledRequest cancelled
                ? cancelled.getTaskToken()
                : ByteString.EMPTY;
    }
}
