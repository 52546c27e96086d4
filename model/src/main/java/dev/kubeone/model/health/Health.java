package dev.kubeone.model.health;

/** The result of a health check, from best to worst. */
public enum Health {
    HEALTHY,
    /** The check failed or timed out, which is not evidence of a fault. */
    UNKNOWN,
    /** There is direct evidence of a fault. */
    UNHEALTHY
}
