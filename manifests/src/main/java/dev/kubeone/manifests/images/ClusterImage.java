package dev.kubeone.manifests.images;

/**
 * An image that a cluster pulls.
 *
 * @param image the full image reference
 */
public record ClusterImage(String image, Part part) {

    /** Whether an image is always required. */
    public enum Part {
        /** Required by Kubernetes itself in every cluster. */
        base,
        /** Required by an enabled feature or a user-provided addon. */
        optional
    }
}
