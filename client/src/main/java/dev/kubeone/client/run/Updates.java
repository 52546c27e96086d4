package dev.kubeone.client.run;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.run.Decision;
import dev.kubeone.workflows.contract.FailureCodec;
import io.temporal.client.UpdateOptions;
import io.temporal.client.WorkflowStub;
import io.temporal.client.WorkflowUpdateException;
import io.temporal.client.WorkflowUpdateStage;
import io.temporal.failure.ApplicationFailure;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Sends a decision to a run or a rollout as a Temporal update. */
final class Updates {
    private static final long ANSWER_SECONDS = 30;

    private Updates() {}

    /**
     * The same decision in the same state has the same update ID, so the server deduplicates repeated requests.
     *
     * @param earlier the decisions that the workflow had when this one was made
     */
    static Answer execute(WorkflowStub stub, String verb, Object request, List<Decision> earlier) {
        var digest = UUID.nameUUIDFromBytes(request.toString().getBytes(StandardCharsets.UTF_8));
        return stub.startUpdate(
                        UpdateOptions.newBuilder(Answer.class)
                                .setUpdateName(verb)
                                .setUpdateId(verb + "-" + earlier.size() + "-" + digest)
                                .setWaitForStage(WorkflowUpdateStage.COMPLETED)
                                .build(),
                        request)
                .getResult();
    }

    /**
     * Waits for a limited time, because an update waits for a worker indefinitely.
     *
     * @param receiver "run" or "rollout"
     * @param check the command that shows whether the decision has arrived
     * @throws OperatorException if the decision is refused or not answered
     */
    static Answer await(String verb, String receiver, String check, Supplier<Answer> update) {
        try {
            return CompletableFuture.supplyAsync(update).get(ANSWER_SECONDS, TimeUnit.SECONDS);
        } catch (ExecutionException cause) {
            throw refusal(verb, cause.getCause());
        } catch (TimeoutException cause) {
            throw failure(
                    FailureKind.HOST_UNREACHABLE,
                    verb,
                    "the " + receiver + " did not respond within " + ANSWER_SECONDS
                            + " s, but may still apply the decision",
                    "check with " + check + "; it is safe to repeat the command",
                    cause);
        } catch (InterruptedException cause) {
            Thread.currentThread().interrupt();
            throw failure(FailureKind.UNFORESEEN, verb, "interrupted", "", cause);
        }
    }

    private static RuntimeException refusal(String verb, @Nullable Throwable cause) {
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

    static OperatorException failure(
            FailureKind kind, String verb, String why, String next, @Nullable Throwable cause) {
        return kind.error(verb, "", why, next, cause);
    }
}
