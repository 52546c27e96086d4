package dev.kubeone.model.messages;

/**
 * An operator's decision about a run.
 *
 * @param stepId the parked step, or "" for all parked steps (retry) or the only one (skip)
 * @param who user@machine
 * @param reason may be ""
 */
public record DecisionRequest(String stepId, String who, String reason) implements AttributedRequest<DecisionRequest> {
    @Override
    public DecisionRequest by(String principal) {
        return new DecisionRequest(stepId, principal, reason);
    }
}
