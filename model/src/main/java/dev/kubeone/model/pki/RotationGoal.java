package dev.kubeone.model.pki;

/** How far one run takes a rotation. */
public enum RotationGoal {
    /** Completes one phase: the interrupted one, or else the next. */
    NEXT,
    /** Both credentials are accepted, and the old one is used. */
    TRUST,
    /** Both credentials are accepted, and the new one is used. */
    SWITCH,
    /** Only the new credential remains. */
    DROP,
    /** Only the old credential remains. */
    ROLLBACK
}
