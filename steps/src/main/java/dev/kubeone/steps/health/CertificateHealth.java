package dev.kubeone.steps.health;

import dev.kubeone.model.health.ClusterHealth.Certificate;
import dev.kubeone.model.health.Condition;
import dev.kubeone.model.health.Health;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Stream;

/** Checks the expiry of a host's certificates. */
final class CertificateHealth {
    private static final Duration SOON = Duration.ofDays(30);

    /** The upkeep timer has had nine days to renew it. */
    private static final Duration OVERDUE = Duration.ofDays(21);

    /** A short-lived certificate is overdue when 1/PART of its lifetime remains. A kubelet renews its own before 1/10. */
    private static final int PART = 12;

    private CertificateHealth() {}

    static Stream<Certificate> of(HostReport host, Instant now) {
        return host.certificateNames().stream()
                .map(name -> host.certificate(name)
                        .map(found -> new Certificate(
                                host.name(),
                                name,
                                found.getNotAfter().toInstant().toEpochMilli(),
                                condition(found, now)))
                        .orElseGet(
                                () -> new Certificate(host.name(), name, 0, Condition.unknown("it cannot be parsed"))));
    }

    private static Condition condition(X509Certificate certificate, Instant now) {
        var end = certificate.getNotAfter().toInstant();
        if (end.isBefore(now)) {
            return Condition.unhealthy("expired");
        }
        var part = Duration.between(certificate.getNotBefore().toInstant(), end).dividedBy(PART);
        if (end.isBefore(now.plus(OVERDUE)) && end.isBefore(now.plus(part))) {
            return Condition.unhealthy("expires within 21 days; run kubeone-client "
                    + (certificate.getBasicConstraints() < 0 ? "certificates renew" : "rotate ca") + " -m FILE");
        }
        return new Condition(Health.HEALTHY, end.isBefore(now.plus(SOON)) ? "expires within 30 days" : "");
    }
}
