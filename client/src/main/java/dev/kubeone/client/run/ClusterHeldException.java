package dev.kubeone.client.run;

/** Thrown if the cluster is locked by another run. */
public final class ClusterHeldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ClusterHeldException(String cluster, Throwable cause) {
        super(cluster + " is locked by another run", cause);
    }
}
