package dev.kubeone.workflows.trust;

import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.fleet.FleetRequest;
import dev.kubeone.model.messages.RunRequest;
import dev.kubeone.model.messages.WorkerFacts;
import dev.kubeone.workflows.contract.FailureCodec;
import dev.kubeone.workflows.contract.Names;
import io.temporal.activity.ActivityExecutionContext;
import io.temporal.activity.ActivityInfo;
import io.temporal.client.WorkflowClient;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptor;
import io.temporal.common.interceptors.ActivityInboundCallsInterceptorBase;
import io.temporal.common.interceptors.WorkerInterceptorBase;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor.UpdateInput;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptorBase;
import io.temporal.failure.ApplicationFailure;
import io.temporal.workflow.Workflow;
import java.util.List;
import java.util.Optional;

/**
 * Rejects activities and decisions unless an authorized key has signed the run or the decision. The signer is recorded
 * in the history.
 */
public final class RequestCheck extends WorkerInterceptorBase {
    /** What failed, in a failure that reports a missing or rejected signature. */
    public static final String ACTION = "verify the request signature";

    private static final String NEXT =
            "use kubeone-client with a key that the worker's allowed signers file permits for this request"
                    + " (kubeone-client key shows yours); for an unsigned schedule or open run, use kubeone-client sign";

    private final Optional<ProvenRuns> runs;
    private final Optional<Signatures> signatures;

    private RequestCheck(Optional<ProvenRuns> runs, Optional<Signatures> signatures) {
        this.runs = runs;
        this.signatures = signatures;
    }

    /** Checks every request. */
    public static RequestCheck by(
            Signatures signatures, Nonces nonces, Vouchers vouchers, WorkflowClient client, String site) {
        return new RequestCheck(
                Optional.of(new ProvenRuns(client, signatures, nonces, vouchers, site)), Optional.of(signatures));
    }

    /**
     * Checks no requests. Any client of the Temporal server is trusted, and decisions are attributed to the claimed
     * user.
     */
    public static RequestCheck none() {
        return new RequestCheck(Optional.empty(), Optional.empty());
    }

    @Override
    public ActivityInboundCallsInterceptor interceptActivity(ActivityInboundCallsInterceptor next) {
        return runs.<ActivityInboundCallsInterceptor>map(proven -> new Activities(next, proven))
                .orElse(next);
    }

    @Override
    public WorkflowInboundCallsInterceptor interceptWorkflow(WorkflowInboundCallsInterceptor next) {
        return new Decisions(next, signatures);
    }

    private static ApplicationFailure refused(String where, NotProvenException why) {
        return FailureCodec.encode(new Failure(FailureKind.CREDENTIALS, ACTION, where, why.getMessage(), NEXT), why);
    }

    private static final class Activities extends ActivityInboundCallsInterceptorBase {
        private final ProvenRuns runs;
        private ActivityInfo info;

        Activities(ActivityInboundCallsInterceptor next, ProvenRuns runs) {
            super(next);
            this.runs = runs;
        }

        @Override
        public void init(ActivityExecutionContext context) {
            info = context.getInfo();
            super.init(context);
        }

        @Override
        public ActivityOutput execute(ActivityInput input) {
            var principal = principal();
            var output = super.execute(input);
            return output.getResult() instanceof WorkerFacts facts
                    ? new ActivityOutput(facts.askedBy(principal, voucher(principal)))
                    : output;
        }

        private String voucher(String principal) {
            return runs.voucher(info.getWorkflowId(), info.getWorkflowRunId(), principal);
        }

        private String principal() {
            try {
                return info.getWorkflowType().equals(WorkflowTypes.FLEET.type())
                        ? runs.principalOfRollout(info.getWorkflowId(), info.getWorkflowRunId())
                        : runs.principal(info.getWorkflowId(), info.getWorkflowRunId());
            } catch (NotProvenException why) {
                throw refused(info.getWorkflowId(), why);
            }
        }
    }

    private static final class Decisions extends WorkflowInboundCallsInterceptorBase {
        private final Optional<Signatures> signatures;
        private List<String> clusters = List.of();

        Decisions(WorkflowInboundCallsInterceptor next, Optional<Signatures> signatures) {
            super(next);
            this.signatures = signatures;
        }

        @Override
        public WorkflowOutput execute(WorkflowInput input) {
            var argument = input.getArguments().length == 0 ? null : input.getArguments()[0];
            if (argument instanceof RunRequest run) {
                clusters = List.of(run.manifest().name());
            } else if (argument instanceof FleetRequest rollout) {
                clusters = RolloutProof.names(rollout);
            }
            return super.execute(input);
        }

        // Validators are not replayed; accepted updates are recorded in the history.
        @Override
        public void validateUpdate(UpdateInput input) {
            try {
                signers(input).ifPresent(known -> ProvenDecision.require(input, known));
            } catch (NotProvenException why) {
                throw refused(Workflow.getInfo().getWorkflowId(), why);
            }
            super.validateUpdate(input);
        }

        @Override
        public UpdateOutput executeUpdate(UpdateInput input) {
            return super.executeUpdate(ProvenDecision.byPrincipal(input, signers(input)));
        }

        /** The start was checked against its own signer's limits, so a decision needs only the names. A late signature is a start. */
        private Optional<Signatures> signers(UpdateInput update) {
            var locked = Names.clusterOfWorkflow(Workflow.getInfo().getWorkflowId());
            var names = locked.isEmpty() ? clusters : List.of(locked);
            return names.isEmpty() || update.getUpdateName().equals(LateSignatures.UPDATE)
                    ? signatures
                    : signatures.map(known -> known.about(Reach.named(names)));
        }
    }
}
