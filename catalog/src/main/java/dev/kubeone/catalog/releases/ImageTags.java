package dev.kubeone.catalog.releases;

/**
 * The tags of the images that kubeadm pulls next to Kubernetes' own, for a range of patch versions of one release.
 *
 * @param firstPatch inclusive
 * @param lastPatch inclusive
 */
public record ImageTags(int firstPatch, int lastPatch, String pause, String etcd, String coreDns) {

    /** The number of patch versions from {@code patch} to this range; 0 if the range contains it. */
    int distanceTo(int patch) {
        return Math.max(0, Math.max(firstPatch - patch, patch - lastPatch));
    }
}
