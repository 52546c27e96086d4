package dev.kubeone.model.messages;

/**
 * A request that identifies the user who sent it.
 *
 * @param <T> the concrete request type
 */
public interface AttributedRequest<T extends AttributedRequest<T>> {
    /** The {@code user@machine} reported by the client, or the principal of a verified signature. */
    String who();

    /** Returns a copy attributed to a verified principal. */
    T by(String principal);
}
