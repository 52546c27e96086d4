package dev.kubeone.client.run;

/** Thrown if the cluster is locked by another run. */
public final class ClusterHeldException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final transient RunReference holder;

    ClusterHeldException(String cluster, RunReference holder, Throwable cause) {
        super(cluster + " is locked by another run", cause);
        this.holder = holder;
    }

    public RunReference holder() {
        return holder;
    }
}
