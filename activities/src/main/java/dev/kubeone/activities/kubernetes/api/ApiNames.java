package dev.kubeone.activities.kubernetes.api;

/** Names that all requests share. */
public final class ApiNames {
    /** The field manager for server-side apply. */
    public static final String MANAGER = "kubeone";

    public static final String SYSTEM = "kube-system";

    /** The ConfigMap that records the last applied state, by name. */
    public static final String STATE = "kubeone-state";

    private ApiNames() {}
}
