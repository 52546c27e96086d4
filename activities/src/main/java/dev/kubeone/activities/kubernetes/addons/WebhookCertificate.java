package dev.kubeone.activities.kubernetes.addons;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.SecureRandom;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemWriter;

/**
 * A self-signed serving certificate for a Service, trusted only by clients that are configured with it.
 *
 * @param certificate in PEM format
 * @param key in PEM format
 */
record WebhookCertificate(String certificate, String key) {
    private static final Duration LIFE = Duration.ofDays(3 * 365);

    /** The renewal window, long enough for a cluster that is reconciled only twice a year. */
    private static final Duration NEAR_END = Duration.ofDays(200);

    /** @param service the name that the API server connects to: {@code NAME.NAMESPACE.svc} */
    static WebhookCertificate create(String service, Instant now) {
        try {
            var generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec("secp256r1"));
            var keys = generator.generateKeyPair();
            var name = new X500Name("CN=" + service);
            var builder = new JcaX509v3CertificateBuilder(
                            name,
                            new BigInteger(127, new SecureRandom()),
                            Date.from(now.minus(Duration.ofHours(1))),
                            Date.from(now.plus(LIFE)),
                            name,
                            keys.getPublic())
                    .addExtension(Extension.basicConstraints, true, new BasicConstraints(true))
                    .addExtension(
                            Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth))
                    .addExtension(
                            Extension.subjectAlternativeName,
                            false,
                            new GeneralNames(new GeneralName(GeneralName.dNSName, service)));
            var signed = builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
            return new WebhookCertificate(
                    pem("CERTIFICATE", signed.getEncoded()),
                    pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        } catch (GeneralSecurityException | OperatorCreationException e) {
            throw new IllegalStateException("could not sign with ECDSA", e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns whether the certificate exists, matches the Service and does not expire soon. */
    static boolean holds(String certificate, String service, Instant now) {
        return read(certificate)
                .filter(each -> each.getSubjectX500Principal().getName().equals("CN=" + service))
                .filter(each -> each.getNotAfter().toInstant().isAfter(now.plus(NEAR_END)))
                .isPresent();
    }

    private static Optional<X509Certificate> read(String certificate) {
        try (var bytes = new ByteArrayInputStream(certificate.getBytes(StandardCharsets.US_ASCII))) {
            return Optional.of(
                    (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(bytes));
        } catch (GeneralSecurityException | IOException notOurs) {
            return Optional.empty();
        }
    }

    private static String pem(String type, byte[] content) throws IOException {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        }
        return text.toString();
    }

    /** Omits the private key. */
    @Override
    public String toString() {
        return certificate;
    }
}
