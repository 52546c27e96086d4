package dev.kubeone.steps.health;

import dev.kubeone.model.health.ClusterHealth.Certificate;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Checks the expiry of a host's certificates. */
final class CertificateHealth {
    private static final Duration SOON = Duration.ofDays(30);

    private CertificateHealth() {}

    static Stream<Certificate> of(HostReport host, Instant now) {
        return host.certificateNames().stream()
                .map(name -> host.certificate(name)
                        .map(found -> found.getNotAfter().toInstant())
                        .map(end -> new Certificate(host.name(), name, end.toEpochMilli(), condition(end, now)))
                        .orElseGet(
                                () -> new Certificate(host.name(), name, 0, Condition.unknown("it cannot be parsed"))));
    }

    private static Condition condition(Instant end, Instant now) {
        if (end.isBefore(now)) {
            return Condition.unhealthy("expired");
        }
        return new Condition(Health.HEALTHY, end.isBefore(now.plus(SOON)) ? "expires within 30 days" : "");
    }
}
