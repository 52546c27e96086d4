package dev.kubeone.client.run;

import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.run.RunStatus;
import io.grpc.StatusRuntimeException;
import io.temporal.client.WorkflowException;
import io.temporal.client.WorkflowStub;
import java.util.function.Function;

/** Sends an operator's decisions to a run and returns its responses. */
public final class Decisions {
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
        return Updates.await(verb, "run", "kubeone-client status", () -> update(verb, request, seen));
    }

    private Answer update(String verb, Object request, RunStatus seen) {
        var part = run.describe().runId();
        try {
            return Updates.execute(stubs.apply(part), verb, request, seen.decisions());
        } catch (WorkflowException | StatusRuntimeException failed) {
            // The run may have just continued as new. If so, send the decision to the new execution.
            if (run.describe().runId().equals(part)) {
                throw failed;
            }
            return update(verb, request, seen);
        }
    }

    // Without a worker, an update would stay queued on the server and take effect long after the command has exited.
    private RunStatus seen(String verb) {
        var snapshot = run.awaitSnapshot();
        if (snapshot.answer() == null) {
            throw Updates.failure(
                    FailureKind.HOST_UNREACHABLE,
                    verb,
                    snapshot.silence() + "; the request was not sent",
                    "start a worker (local mode: kubeone-client local start), then try again",
                    null);
        }
        if (snapshot.answer().state().over()) {
            throw Updates.failure(
                    FailureKind.REFUSED_BY_GUARD,
                    verb,
                    "the run has already finished (" + snapshot.answer().state() + "), so there is nothing to " + verb,
                    "",
                    null);
        }
        return snapshot.answer();
    }
}
