package dev.kubeone.activities.access;

import dev.kubeone.model.access.ClientCertificateAnswer;
import dev.kubeone.model.access.ClientCertificateRequest;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.steps.access.PkiFiles;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigInteger;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import org.bouncycastle.asn1.DERUTF8String;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x500.X500NameBuilder;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
import org.bouncycastle.cert.CertException;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.openssl.jcajce.JcaPEMKeyConverter;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;

/** Signs client certificates with a cluster's RSA or ECDSA CA. The key stays in the worker's memory. */
final class ClusterCa {
    /** An API server whose clock is behind the worker's must accept the certificate at once. */
    private static final Duration BACKDATED = Duration.ofMinutes(5);

    private static final int SERIAL_BITS = 127;
    private static final SecureRandom RANDOM = new SecureRandom();

    private final PkiFiles.Ca files;

    ClusterCa(PkiFiles.Ca files) {
        this.files = files;
    }

    /** @throws OperatorException if the CA is unreadable, has expired or does not match its key */
    ClientCertificateAnswer sign(ClientCertificateRequest request, Instant now) {
        var bundle = parsed(files.certificates(), "ca.crt").stream()
                .filter(X509CertificateHolder.class::isInstance)
                .map(X509CertificateHolder.class::cast)
                .toList();
        var ca = bundle.stream().findFirst().orElseThrow(() -> unusable("ca.crt contains no certificate"));
        var caEnd = ca.getNotAfter().toInstant();
        if (caEnd.isBefore(now)) {
            throw unusable("ca.crt expired at " + caEnd);
        }
        var wanted = now.plusSeconds(request.lifetimeSeconds());
        try {
            var signed = signed(request, ca, now.minus(BACKDATED), wanted.isAfter(caEnd) ? caEnd : wanted);
            var caKey = new JcaX509CertificateConverter().getCertificate(ca).getPublicKey();
            if (!signed.isSignatureValid(new JcaContentVerifierProviderBuilder().build(caKey))) {
                throw unusable("ca.key is not the key of ca.crt");
            }
            return new ClientCertificateAnswer(
                    pem(List.of(signed)),
                    pem(bundle),
                    signed.getNotAfter().toInstant().toEpochMilli(),
                    wanted.isAfter(caEnd));
        } catch (IOException | CertificateException | CertException | OperatorCreationException e) {
            throw unusable("ca.crt and ca.key are not an RSA or ECDSA key pair ("
                    + e.getClass().getSimpleName() + ")");
        }
    }

    private X509CertificateHolder signed(
            ClientCertificateRequest request, X509CertificateHolder ca, Instant start, Instant end)
            throws IOException, OperatorCreationException {
        var key = key();
        var algorithm = key.getAlgorithm().equals("RSA") ? "SHA256withRSA" : "SHA256withECDSA";
        return new X509v3CertificateBuilder(
                        ca.getSubject(),
                        new BigInteger(SERIAL_BITS, RANDOM).add(BigInteger.ONE),
                        Date.from(start),
                        Date.from(end),
                        subject(request),
                        SubjectPublicKeyInfo.getInstance(Base64.getDecoder().decode(request.publicKey())))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(false))
                .addExtension(
                        Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature | KeyUsage.keyEncipherment))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_clientAuth))
                .build(new JcaContentSignerBuilder(algorithm).build(key));
    }

    /** The values are encoded here, because the builder would interpret a leading # or backslash. */
    private static X500Name subject(ClientCertificateRequest request) {
        var name = new X500NameBuilder();
        request.groups().forEach(group -> name.addRDN(BCStyle.O, new DERUTF8String(group)));
        return name.addRDN(BCStyle.CN, new DERUTF8String(request.user())).build();
    }

    private PrivateKey key() throws IOException {
        var converter = new JcaPEMKeyConverter().setAlgorithmMapping(X9ObjectIdentifiers.id_ecPublicKey, "EC");
        for (var object : parsed(files.key().reveal(), "ca.key")) {
            if (object instanceof PEMKeyPair pair) {
                return converter.getPrivateKey(pair.getPrivateKeyInfo());
            }
            if (object instanceof PrivateKeyInfo info) {
                return converter.getPrivateKey(info);
            }
        }
        throw unusable("ca.key contains no unencrypted private key");
    }

    private static List<Object> parsed(String pem, String file) {
        var objects = new ArrayList<>();
        try (var parser = new PEMParser(new StringReader(pem))) {
            for (var object = parser.readObject(); object != null; object = parser.readObject()) {
                objects.add(object);
            }
            return objects;
        } catch (IOException | IllegalArgumentException | IllegalStateException e) {
            // The parser's message could quote the key.
            throw unusable(file + " is not a valid PEM file");
        }
    }

    private static String pem(List<X509CertificateHolder> certificates) throws IOException {
        var text = new StringWriter();
        try (var writer = new JcaPEMWriter(text)) {
            for (var certificate : certificates) {
                writer.writeObject(certificate);
            }
        }
        return text.toString();
    }

    private static OperatorException unusable(String why) {
        return FailureKind.CREDENTIALS.error(
                "sign a client certificate", "", why, "check the CA in /etc/kubernetes/pki on the control planes");
    }
}
