package dev.kubeone.model.messages;

/**
 * Sets how many workers per group a run can process at once, starting with the next batch.
 *
 * @param maxUnavailable a number of hosts or a percentage, such as "2" or "25%"
 * @param who user@machine
 * @param reason may be ""
 */
public record LimitRequest(String maxUnavailable, String who, String reason)
        implements AttributedRequest<LimitRequest> {
    @Override
    public LimitRequest by(String principal) {
        return new LimitRequest(maxUnavailable, principal, reason);
    }
}
