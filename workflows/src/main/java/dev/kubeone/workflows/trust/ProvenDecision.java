package dev.kubeone.workflows.trust;

import dev.kubeone.model.messages.AttributedRequest;
import io.temporal.common.interceptors.WorkflowInboundCallsInterceptor.UpdateInput;
import io.temporal.workflow.Workflow;
import java.util.Optional;

/** A decision on a run, and who has signed it. */
final class ProvenDecision {
    private ProvenDecision() {}

    /** @throws NotProvenException if this decision, on this run, now, was signed by nobody who may take it */
    static void require(UpdateInput input, Signatures signatures) {
        var proof = Proof.in(input.getHeader().getValues()).orElseThrow(NotProvenException::unsigned);
        var proven = proof.proven(Roles.toDecide(input.getUpdateName()), signatures);
        var said = proven.statement();
        var info = Workflow.getInfo();
        proven.mustSay("a", said.request(), Statement.DECISION);
        proven.mustSay("decision", said.name(), input.getUpdateName());
        proven.mustSay("workflow", said.workflow(), info.getWorkflowId());
        proven.mustSay("run", said.run(), info.getRunId());
        proven.mustSay(
                "update",
                said.nonce(),
                Workflow.getCurrentUpdateInfo().orElseThrow().getUpdateId());
        var argument = input.getArguments()[0];
        if (!Proof.read(said.input(), argument.getClass()).equals(argument)) {
            throw new NotProvenException("the signature is for a different decision: " + said.input());
        }
        Freshness.require(said.issuedMs(), Workflow.currentTimeMillis());
    }

    /**
     * The decision, by the principal of the key that signed it instead of who it says. Which principal that was stands in
     * the history, because the list of keys may change.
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
