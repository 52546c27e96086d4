package dev.kubeone.steps.feature;

/** The point in a host's lifecycle at which a feature's step runs. */
public enum HostPhase {
    /** Before the host becomes a node, and on a node that has drifted. */
    PREPARE,
    /** Only on an existing node that has drifted. */
    RESTORE,
    /** Restores trust between control plane nodes, one at a time with no gate in between. */
    TRUST,
    /** On running control plane nodes, one at a time, before any enters {@link #CONTROL_PLANE}. */
    BEFORE_CONTROL_PLANES,
    /** On running control plane nodes, completing each before starting the next. */
    CONTROL_PLANE,
    /** On running control plane nodes, one at a time, after all have completed {@link #CONTROL_PLANE}. */
    AFTER_CONTROL_PLANES,
    /** On running control plane nodes, one at a time, once missing ones have joined and etcd can spare a member. */
    AFTER_JOINS,
    /** As soon as the host is a node. */
    MEMBER
}
