package dev.kubeone.model.health;

/**
 * The health of one subject.
 *
 * @param reason why it is not healthy; for a healthy subject, a warning or ""
 */
public record Condition(Health health, String reason) {
    public static final Condition HEALTHY = new Condition(Health.HEALTHY, "");

    public static Condition unknown(String reason) {
        return new Condition(Health.UNKNOWN, reason);
    }

    public static Condition unhealthy(String reason) {
        return new Condition(Health.UNHEALTHY, reason);
    }
}
