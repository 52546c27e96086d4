package dev.kubeone.activities.kubernetes.addons;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class WebhookCertificateTest {
    private static final String SERVICE = "hook.kube-system.svc";
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");

    @Test
    void itIsForTheServiceAndSignedByItself() throws Exception {
        var created = WebhookCertificate.create(SERVICE, NOW);

        var certificate = (X509Certificate) CertificateFactory.getInstance("X.509")
                .generateCertificate(
                        new ByteArrayInputStream(created.certificate().getBytes(StandardCharsets.US_ASCII)));
        certificate.verify(certificate.getPublicKey());
        assertThat(certificate.getSubjectAlternativeNames().toString()).contains(SERVICE);
        assertThat(created.key()).startsWith("-----BEGIN PRIVATE KEY-----");
        assertThat(created.toString()).doesNotContain("PRIVATE");
    }

    @Test
    void itIsKeptUntilItIsNearItsEnd() {
        var certificate = WebhookCertificate.create(SERVICE, NOW).certificate();

        assertThat(WebhookCertificate.holds(certificate, SERVICE, NOW.plus(Duration.ofDays(800))))
                .isTrue();
        assertThat(WebhookCertificate.holds(certificate, SERVICE, NOW.plus(Duration.ofDays(900))))
                .isFalse();
        assertThat(WebhookCertificate.holds(certificate, "other.kube-system.svc", NOW))
                .isFalse();
        assertThat(WebhookCertificate.holds("", SERVICE, NOW)).isFalse();
    }
}
