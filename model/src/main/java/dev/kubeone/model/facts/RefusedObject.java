package dev.kubeone.model.facts;

/**
 * An object of an addon or component that the API server has refused in a dry run.
 *
 * @param owner the addon or component
 * @param object such as "Deployment shop/web"
 * @param reason in the server's words
 * @param immutable whether the server accepts it as a new object, but not as a change of the existing one
 * @param delete the command that deletes the existing object; "" if that does not help, or is not safe to run
 */
public record RefusedObject(String owner, String object, String reason, boolean immutable, String delete) {
    public RefusedObject withReason(String other) {
        return new RefusedObject(owner, object, other, immutable, delete);
    }
}
