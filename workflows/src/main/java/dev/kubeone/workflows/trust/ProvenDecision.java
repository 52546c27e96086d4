package dev.kubeone.workflows.trust;

import dev.kubeone.model.messages.AttributedRequest;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor.UpdateInput;
import io.temporal.workflow.Workflow;
import java.util.Optional;

/** Verifies the signature of a decision and identifies its signer. */
final class ProvenDecision {
    private ProvenDecision() {}

    /** @throws NotProvenException unless an authorized key recently signed this decision for this run */
    static void require(UpdateInput input, Signatures signatures) {
        var proof = Proof.in(input.getHeader().getValues()).orElseThrow(NotProvenException::unsigned);
        var proven = proof.proven(Roles.toDecide(input.getUpdateName()), signatures);
        var statement = proven.statement();
        var info = Workflow.getInfo();
        proven.mustSay("a", statement.request(), Statement.DECISION);
        proven.mustSay("decision", statement.name(), input.getUpdateName());
        proven.mustSay("workflow", statement.workflow(), info.getWorkflowId());
        proven.mustSay("run", statement.run(), info.getRunId());
        proven.mustSay(
                "update",
                statement.nonce(),
                Workflow.getCurrentUpdateInfo().orElseThrow().getUpdateId());
        var argument = input.getArguments()[0];
        if (!Proof.read(statement.input(), argument.getClass()).equals(argument)) {
            throw new NotProvenException("the signature is for a different decision: " + statement.input());
        }
        Freshness.require(statement.issuedMs(), Workflow.currentTimeMillis());
    }

    /**
     * Attributes the decision to the principal of the signing key instead of the claimed user. The principal is
     * recorded in the history, because the allowed signers may change.
     */
    static UpdateInput byPrincipal(UpdateInput input, Optional<Signatures> signatures) {
        var proof = Proof.in(input.getHeader().getValues());
        if (proof.isEmpty()
                || input.getArguments().length == 0
                || !(input.getArguments()[0] instanceof AttributedRequest<?> request)) {
            return input;
        }
        var role = Roles.toDecide(input.getUpdateName());
        var principal = Workflow.sideEffect(
                String.class,
                () -> signatures
                        .map(known -> proof.get().proven(role, known).principal())
                        .orElse(request.who()));
        return new UpdateInput(input.getUpdateName(), input.getHeader(), new Object[] {request.by(principal)});
    }
}
