package dev.kubeone.steps.pki;

import java.io.ByteArrayInputStream;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Reads PEM text, and ignores what surrounds its blocks. */
public final class Pem {
    private static final Pattern COMMON_NAME = Pattern.compile("(?:^|[,+])CN=([^,+]+)");

    private Pem() {}

    /** @throws IllegalArgumentException if a block is not valid base64 */
    static List<byte[]> blocks(String text, String type) {
        return Pattern.compile("(?sm)^-----BEGIN " + type + "-----(.*?)^-----END")
                .matcher(text)
                .results()
                .map(block -> Base64.getMimeDecoder().decode(block.group(1)))
                .toList();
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
