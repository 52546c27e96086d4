package dev.kubeone.model.tracking;

/** Requests what a worker knows about the cluster of a name. */
public record LookupRequest(String cluster, Extent extent) {
    /** How much the answer contains. Each includes the previous ones. */
    public enum Extent {
        HOSTS,
        MANIFEST,
        FILES
    }
}
