package dev.kubeone.workflows.tasks;

import com.google.protobuf.ByteString;
import dev.kubeone.workflows.trust.Recent;
import dev.kubeone.workflows.trust.Vouchers;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ForwardingClientCall.SimpleForwardingClientCall;
import io.grpc.ForwardingClientCallListener.SimpleForwardingClientCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.temporal.api.workflowservice.v1.PollActivityTaskQueueResponse;
import io.temporal.api.workflowservice.v1.PollWorkflowTaskQueueResponse;
import io.temporal.api.workflowservice.v1.RespondActivityTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskFailedByIdRequest;
import io.temporal.api.workflowservice.v1.RespondActivityTaskFailedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedRequest;
import io.temporal.api.workflowservice.v1.RespondWorkflowTaskCompletedResponse;
import java.util.Map;

/**
 * Appends a code to the identity with which a worker completes a task, which the server records in the history. The code names the
 * run and the task. A task is completed only once, so a reader of the history cannot use its code again.
 */
public final class TaskSigning implements ClientInterceptor {

    private static final String SEPARATOR = " signed ";
    private static final String FAILED = " failed";

    private final Vouchers vouchers;

    /** By task token. More than a worker starts while its longest activity runs. */
    private final Map<ByteString, String> tasks = Recent.atMost(50_000);

    public TaskSigning(Vouchers vouchers) {
        this.vouchers = vouchers;
    }

    /** Returns an identity without its code. The server also uses it for tasks that it dispatches with a response. */
    public static String worker(String identity) {
        return identity.split(SEPARATOR, 2)[0];
    }

    static String code(String identity) {
        return identity.substring(identity.lastIndexOf(' ') + 1);
    }

    static String workflowTask(String run, long startedEvent) {
        return "workflow task " + run + " " + startedEvent;
    }

    static String activity(String run, String id) {
        return "activity " + run + " " + id;
    }

    /** An attempt that fails is retried, so its code must not prove a result. */
    static String failed(String activity) {
        return activity + FAILED;
    }

    @Override
    public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options, Channel next) {
        return new SimpleForwardingClientCall<>(next.newCall(method, options)) {
            @Override
            @SuppressWarnings("unchecked") // a signed message has the type of the original
            public void sendMessage(Q message) {
                super.sendMessage((Q) signed(message));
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
                        },
                        headers);
            }
        };
    }

    private void taken(Object message) {
        if (message instanceof PollWorkflowTaskQueueResponse task) {
            tasks.put(
                    task.getTaskToken(),
                    workflowTask(task.getWorkflowExecution().getRunId(), task.getStartedEventId()));
        } else if (message instanceof PollActivityTaskQueueResponse task) {
            tasks.put(task.getTaskToken(), activity(task.getWorkflowExecution().getRunId(), task.getActivityId()));
        } else if (message instanceof RespondWorkflowTaskCompletedResponse completed) {
            taken(completed.getWorkflowTask());
            completed.getActivityTasksList().forEach(this::taken);
        }
    }

    private Object signed(Object message) {
        if (message instanceof RespondWorkflowTaskCompletedRequest done) {
            return done.toBuilder()
                    .setIdentity(signed(done.getIdentity(), task(done.getTaskToken())))
                    .build();
        }
        if (message instanceof RespondActivityTaskCompletedRequest done) {
            return done.toBuilder()
                    .setIdentity(signed(done.getIdentity(), task(done.getTaskToken())))
                    .build();
        }
        if (message instanceof RespondActivityTaskFailedRequest failure) {
            return failure.toBuilder()
                    .setIdentity(signed(failure.getIdentity(), failed(task(failure.getTaskToken()))))
                    .build();
        }
        if (message instanceof RespondActivityTaskFailedByIdRequest lost) {
            return lost.toBuilder()
                    .setIdentity(signed(lost.getIdentity(), failed(activity(lost.getRunId(), lost.getActivityId()))))
                    .build();
        }
        return message;
    }

    private String task(ByteString token) {
        return tasks.getOrDefault(token, "unknown task");
    }

    private String signed(String identity, String task) {
        return identity + SEPARATOR + vouchers.codes(task).get(0);
    }
}
