package dev.kubeone.steps.drain;

/** The escalation levels of a blocked drain. Each level except the last has a timeout. */
enum EscalationLevel {
    WAIT,
    NOTIFY,
    RETRY,
    LAST
}
