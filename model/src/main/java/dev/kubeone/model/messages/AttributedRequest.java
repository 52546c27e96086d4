package dev.kubeone.model.messages;

/**
 * A request that says which person makes it.
 *
 * @param <T> the request's own type
 */
public interface AttributedRequest<T extends AttributedRequest<T>> {
    /** {@code user@machine} as the client says, or the principal whose signature was proven. */
    String who();

    /** The same, by somebody whose name was proven. */
    T by(String principal);
}
