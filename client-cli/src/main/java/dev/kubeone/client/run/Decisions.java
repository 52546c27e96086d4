package dev.kubeone.client.run;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.FailureCodec;
import io.grpc.StatusRuntimeException;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends an operator's decisions to a run and returns its responses. */
public final class Decisions {
    private static final long ANSWER_SECONDS = 30;

    private final Function<String, WorkflowStub> stubs;
    private final TemporalRun run;

    /** @param stubs returns the stub for a run ID, so that a decision never reaches a later run */
    Decisions(Function<String, WorkflowStub> stubs, TemporalRun run) {
        this.stubs = stubs;
        this.run = run;
    }

    public Answer approve(ApproveRequest request) {
        return send("approve", request);
    }

    public Answer setMaxUnavailable(LimitRequest request) {
        return send("setMaxUnavailable", request);
    }

    /** @param verb "pause", "resume", "retry", "skip", "force" or "cancel" */
    public Answer decide(String verb, DecisionRequest request) {
        return send(verb, request);
    }

    private Answer send(String verb, Object request) {
        var seen = seen(verb);
        var answer = CompletableFuture.supplyAsync(() -> update(verb, request, seen));
        try {
            return answer.get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException cause) {
            throw refusal(verb, cause.getCause());
        } catch (TimeoutException cause) {
            throw failure(
                    FailureKind.HOST_UNREACHABLE,
                    verb,
                    "the run did not respond within " + ANSWER_SECONDS + " s, but may still apply the decision",
                    "check with kubeone-client status; it is safe to repeat the command",
                    cause);
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw failure(FailureKind.UNFORESEEN, verb, "interrupted", "", cause);
        }
    }

    /** The same decision in the same state has the same update ID, so the server deduplicates repeated requests. */
    private Answer update(String verb, Object request, RunStatus seen) {
        var part = run.describe().runId();
        try {
            return update(part, verb, request, seen);
        } catch (WorkflowException | StatusRuntimeException failed) {
            // The run may have just continued as new. If so, send the decision to the new execution.
            if (run.describe().runId().equals(part)) {
                throw failed;
            }
            return update(verb, request, seen);
        }
    }

    private Answer update(String part, String verb, Object request, RunStatus seen) {
        var id = verb + "-" + seen.decisions().size() + "-" + digest(request);
        return stubs.apply(part)
                .startUpdate(
                        UpdateOptions.newBuilder(Answer.class)
                                .setUpdateName(verb)
                                .setUpdateId(id)
                                .setWaitForStage(WorkflowUpdateStage.COMPLETED)
                                .build(),
                        request)
                .getResult();
    }

    static String digest(Object request) {
        return UUID.nameUUIDFromBytes(request.toString().getBytes(StandardCharsets.UTF_8))
                .toString();
    }

    // Without a worker, an update would stay queued on the server and take effect long after the command has exited.
    private RunStatus seen(String verb) {
        var snapshot = run.awaitSnapshot();
        if (snapshot.answer() == null) {
            throw failure(
                    FailureKind.HOST_UNREACHABLE,
                    verb,
                    snapshot.silence() + "; the request was not sent",
                    "start a worker (local mode: kubeone-client local start), then try again",
                    null);
        }
        if (snapshot.answer().state().over()) {
            throw failure(
                    FailureKind.REFUSED_BY_GUARD,
                    verb,
                    "the run has already finished (" + snapshot.answer().state() + "), so there is nothing to " + verb,
                    "",
                    null);
        }
        return snapshot.answer();
    }

    static RuntimeException refusal(String verb, @Nullable Throwable cause) {
        var decoded = FailureCodec.decode(cause);
        if (decoded.isPresent()) {
            return new OperatorException(decoded.get(), cause);
        }
        if (cause instanceof WorkflowUpdateException && cause.getCause() instanceof ApplicationFailure reported) {
            var kind = TemporalFailures.kind(reported.getType()).orElse(FailureKind.REFUSED_BY_GUARD);
            return failure(kind, verb, reported.getOriginalMessage(), "", cause);
        }
        return cause instanceof RuntimeException runtime ? runtime : new IllegalStateException(cause);
    }

    private static OperatorException failure(
            FailureKind kind, String verb, String why, String next, @Nullable Throwable cause) {
        return new OperatorException(new Failure(kind, verb, "", why, next), cause);
    }
}
