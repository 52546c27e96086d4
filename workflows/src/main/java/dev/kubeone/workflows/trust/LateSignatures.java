package dev.kubeone.workflows.trust;

import io.temporal.api.history.v1.HistoryEvent;
import io.temporal.api.update.v1.Input;
import io.temporal.client.WorkflowClient;
import java.util.List;
import java.util.Optional;

/**
 * Signatures that were added to open runs which had started without one. Such a signature is the header of a {@code sign}
 * update in the run's own history, and is valid for that run only.
 */
public record LateSignatures(WorkflowClient client) {
    /** The name of the update. */
    public static final String UPDATE = "sign";

    /** Whether a run has no signature at all: neither its start, nor the firing that started it, nor a late one. */
    public boolean unsigned(String workflow, String run) {
        var start = RunStart.read(client, workflow, run);
        if (start.continued()) {
            return false;
        }
        var parent = start.event().getParentWorkflowExecution();
        var origin = start.event().hasParentWorkflowExecution()
                ? RunStart.read(client, parent.getWorkflowId(), parent.getRunId())
                : start;
        return !origin.event().getHeader().containsFields(Proof.HEADER)
                && proofs(workflow, run).isEmpty();
    }

    /**
     * The principal of the run's latest late signature. That the workflow accepted the update proves nothing, so the
     * signature is verified again.
     *
     * @throws NotProvenException if there is one and it is not valid
     */
    Optional<String> principal(String workflow, String run, Signatures signatures) {
        return proofs(workflow, run).stream().reduce((earlier, later) -> later).map(proof -> {
            var proven = proof.proven(Roles.toDecide(UPDATE), signatures);
            proven.mustSay("a", proven.statement().request(), Statement.DECISION);
            proven.mustSay("decision", proven.statement().name(), UPDATE);
            proven.mustSay("workflow", proven.statement().workflow(), workflow);
            proven.mustSay("run", proven.statement().run(), run);
            return proven.principal();
        });
    }

    private List<Proof> proofs(String workflow, String run) {
        return client.streamHistory(workflow, run)
                .filter(HistoryEvent::hasWorkflowExecutionUpdateAcceptedEventAttributes)
                .map(LateSignatures::update)
                .filter(update -> update.getName().equals(UPDATE))
                .flatMap(update -> Proof.in(update.getHeader().getFieldsMap()).stream())
                .toList();
    }

    private static Input update(HistoryEvent accepted) {
        return accepted.getWorkflowExecutionUpdateAcceptedEventAttributes()
                .getAcceptedRequest()
                .getInput();
    }
}
