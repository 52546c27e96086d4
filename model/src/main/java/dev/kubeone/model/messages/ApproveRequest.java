package dev.kubeone.model.messages;

/**
 * Approves only the plan with the given hash, or one part of it.
 *
 * @param part the title of the stage that awaits approval, or "" for the plan
 */
public record ApproveRequest(String planHash, String who, String part) implements AttributedRequest<ApproveRequest> {

    @Override
    public ApproveRequest by(String principal) {
        return new ApproveRequest(planHash, principal, part);
    }

    /** Approves the whole plan. */
    public static ApproveRequest ofPlan(String planHash, String who) {
        return new ApproveRequest(planHash, who, "");
    }
}
