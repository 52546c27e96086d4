package dev.kubeone.steps.check;

/** When a guard applies. Each operation selects its scopes. */
public enum Scope {
    /** Whenever a run configures the hosts of a cluster. */
    CONFIGURE,
    /** If the run may install or upgrade Kubernetes, and needs all hosts for that. */
    INSTALL,
    /** If the run adds hosts to the cluster. */
    JOIN
}
