package dev.kubeone.steps.pki;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemReader;

/** Reads PEM text, and ignores what surrounds its blocks. */
public final class Pem {
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([^,+]+)");

    private Pem() {}

    /** @throws IllegalArgumentException if a block is malformed */
    static List<byte[]> blocks(String text, String type) {
        var found = new ArrayList<byte[]>();
        try (var reader = new PemReader(new StringReader(text))) {
            for (var block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                if (block.getType().equals(type)) {
                    found.add(block.getContent());
                }
            }
        } catch (IOException | DecoderException e) {
            throw new IllegalArgumentException(e);
        }
        return found;
    }

    /** @throws IllegalArgumentException if a certificate is malformed */
    static List<X509Certificate> certificates(String text) {
        var found = new ArrayList<X509Certificate>();
        try {
            var factory = CertificateFactory.getInstance("X.509");
            for (var der : blocks(text, "CERTIFICATE")) {
                found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(der)));
            }
        } catch (CertificateException e) {
            throw new IllegalArgumentException(e);
        }
        return found;
    }

    /** The first certificate, unless it is missing or malformed. */
    static Optional<X509Certificate> leaf(String text) {
        try {
            return certificates(text).stream().findFirst();
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    /** The common name of the first certificate, or "". */
    public static String subject(String text) {
        return leaf(text).map(Pem::commonName).orElse("");
    }

    static String commonName(X509Certificate certificate) {
        var name = COMMON_NAME.matcher(certificate.getSubjectX500Principal().getName());
        return name.find() ? name.group(1) : "";
    }
}
