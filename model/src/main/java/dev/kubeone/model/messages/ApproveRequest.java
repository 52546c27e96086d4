package dev.kubeone.model.messages;

/**
 * Approves the plan with this hash, or one part of it; nothing else is approved by it.
 *
 * @param part title of the stage that a run waits before, or "" for the plan; absent in older histories
 */
public record ApproveRequest(String planHash, String who, String part) implements AttributedRequest<ApproveRequest> {

    public ApproveRequest {
        part = part == null ? "" : part;
    }

    @Override
    public ApproveRequest by(String principal) {
        return new ApproveRequest(planHash, principal, part);
    }

    /** Approves the plan as a whole. */
    public static ApproveRequest ofPlan(String planHash, String who) {
        return new ApproveRequest(planHash, who, "");
    }
}
