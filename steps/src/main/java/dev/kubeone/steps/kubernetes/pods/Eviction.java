package dev.kubeone.steps.kubernetes.pods;

/**
 * The result of an eviction request.
 *
 * @param granted whether the pod is terminating or deleted
 * @param why the API server's reason for rejecting it, or ""
 */
public record Eviction(boolean granted, String why) {
    public static final Eviction GRANTED = new Eviction(true, "");

    public static Eviction refused(String why) {
        return new Eviction(false, why);
    }
}
