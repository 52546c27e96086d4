package dev.kubeone.model.facts;

/**
 * An object of the cluster for which a provider has created a resource that would outlive the cluster.
 *
 * @param name the namespace and name of the Service or PersistentVolumeClaim; the claim may already be deleted
 * @param volume the claim's PersistentVolume; "" for a Service and for a claim that is not bound yet
 */
public record ProviderResource(Kind kind, String name, String volume) {

    /** In the order of removal: storage and kubelets may depend on a load balancer. */
    public enum Kind {
        /** A dynamically provisioned volume with the reclaim policy Delete, or a claim that may still get one. */
        VOLUME,
        /** A Service of type LoadBalancer. */
        LOAD_BALANCER
    }

    /** {@code PersistentVolumeClaim shop/data (volume pvc-1)}. */
    public String text() {
        return (kind == Kind.VOLUME ? "PersistentVolumeClaim " : "Service ")
                + name
                + (volume.isEmpty() ? "" : " (volume " + volume + ")");
    }
}
