package dev.kubeone.workflows.orchestration;

import dev.kubeone.model.messages.Answer;
import dev.kubeone.model.messages.ApproveRequest;
import dev.kubeone.model.messages.DecisionRequest;
import dev.kubeone.model.messages.LimitRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.plan.Plan;
import dev.kubeone.model.plan.RunKind;
import dev.kubeone.model.run.RunStatus;
import dev.kubeone.workflows.contract.ClusterRun;
import dev.kubeone.workflows.contract.RunEnd;
import io.temporal.workflow.CancellationScope;
import io.temporal.workflow.Workflow;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The base class of all cluster runs. To add a kind of run, define an interface with its workflow method and a subclass
 * whose constructor is annotated with {@code @WorkflowInit} and whose workflow method returns {@link #run()}.
 */
abstract class ClusterRunWorkflow implements ClusterRun {
    private final RunRecord run;
    private final OperatorDecisions decisions;
    private final Publisher publisher;
    private final Notifier notifier;

    ClusterRunWorkflow(RunKind kind, RunRequest request) {
        run = new RunRecord(kind, request, shortRunId());
        decisions = new OperatorDecisions(run);
        publisher = new Publisher(run);
        notifier = new Notifier(
                run, request.carried() == null ? "" : request.carried().notified());
    }

    /**
     * Returns the twelve hex digits used in job IDs on hosts. They come from the original run ID, so that a workflow
     * reset finds its jobs again. The ID starts with a timestamp, so its end is used; otherwise, two runs within a
     * minute would share job IDs.
     */
    private static String shortRunId() {
        var id = Workflow.getInfo().getOriginalExecutionRunId().replace("-", "");
        return id.substring(id.length() - 12);
    }

    /**
     * Executes the run; see {@link RunEnd} for how it closes. A Temporal cancellation behaves like the cancel update:
     * running steps finish and no new ones start. The work therefore runs in a detached cancellation scope.
     */
    final RunStatus run() {
        CancellationScope.current().getCancellationRequest().thenApply(this::cancelledByServer);
        var line = new RunLifecycle(run, this::changed, new Continuation(run, notifier));
        Workflow.newDetachedCancellationScope(() -> {
                    line.walk();
                    changed();
                    notifier.end();
                    Workflow.await(Workflow::isEveryHandlerFinished);
                })
                .run();
        return closed(run.status());
    }

    // Histories of older versions close as completed regardless of the outcome.
    private static RunStatus closed(RunStatus status) {
        if (status.state().failed()
                && Workflow.getVersion("runs-close-as-what-they-are", Workflow.DEFAULT_VERSION, 1) == 1) {
            throw RunEnd.failure(status);
        }
        return status;
    }

    private String cancelledByServer(String reason) {
        if (!run.state().over() && !run.decisions().cancelRequested()) {
            decisions.cancel(new DecisionRequest("", "Temporal", reason == null ? "" : reason));
            changed();
        }
        return reason;
    }

    private void changed() {
        publisher.publish();
        notifier.changed();
    }

    private <R> Answer decide(Function<R, Answer> decision, R request) {
        var answer = decision.apply(request);
        changed();
        return answer;
    }

    @Override
    public RunStatus status() {
        return run.status();
    }

    @Override
    public @Nullable Plan plan() {
        return run.shown().orElse(null);
    }

    @Override
    public Answer approve(ApproveRequest request) {
        return decide(decisions::approve, request);
    }

    @Override
    public void validateApprove(ApproveRequest request) {
        decisions.refuseApprove(request);
    }

    @Override
    public Answer setMaxUnavailable(LimitRequest request) {
        return decide(decisions::setMaxUnavailable, request);
    }

    @Override
    public void validateSetMaxUnavailable(LimitRequest request) {
        decisions.refuseSetMaxUnavailable(request);
    }

    @Override
    public Answer pause(DecisionRequest request) {
        return decide(decisions::pause, request);
    }

    @Override
    public void validatePause(DecisionRequest request) {
        decisions.refusePause(request);
    }

    @Override
    public Answer resume(DecisionRequest request) {
        return decide(decisions::resume, request);
    }

    @Override
    public void validateResume(DecisionRequest request) {
        decisions.refuseResume(request);
    }

    @Override
    public Answer retry(DecisionRequest request) {
        return decide(decisions::retry, request);
    }

    @Override
    public void validateRetry(DecisionRequest request) {
        decisions.refuseRetry(request);
    }

    @Override
    public Answer skip(DecisionRequest request) {
        return decide(decisions::skip, request);
    }

    @Override
    public void validateSkip(DecisionRequest request) {
        decisions.refuseSkip(request);
    }

    @Override
    public Answer force(DecisionRequest request) {
        return decide(decisions::force, request);
    }

    @Override
    public void validateForce(DecisionRequest request) {
        decisions.refuseForce(request);
    }

    @Override
    public Answer sign(DecisionRequest request) {
        return decide(decisions::sign, request);
    }

    @Override
    public void validateSign(DecisionRequest request) {
        decisions.refuseSign();
    }

    @Override
    public Answer cancel(DecisionRequest request) {
        return decide(decisions::cancel, request);
    }

    @Override
    public void validateCancel(DecisionRequest request) {
        decisions.refuseCancel(request);
    }
}
