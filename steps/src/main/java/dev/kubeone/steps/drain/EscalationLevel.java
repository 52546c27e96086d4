package dev.kubeone.steps.drain;

/** Where on the ladder a drain is that does not get on. Each has a clock of its own but the last. */
enum EscalationLevel {
    WAIT,
    NOTIFY,
    RETRY,
    LAST
}
