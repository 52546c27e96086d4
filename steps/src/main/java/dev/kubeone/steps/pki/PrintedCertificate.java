package dev.kubeone.steps.pki;

import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** A line that {@code print-certificates.sh} has printed. */
public record PrintedCertificate(String name, String base64) {
    public static final String FUNCTIONS = "pki/print-certificates.sh";
    private static final Pattern LINE = Pattern.compile("(?m)^certificate=(\\S*) (.+)$");

    public static List<PrintedCertificate> in(String output) {
        return LINE.matcher(output)
                .results()
                .map(line -> new PrintedCertificate(line.group(2), line.group(1)))
                .toList();
    }

    /** Returns empty if the file contains no valid certificate. */
    public Optional<X509Certificate> parsed() {
        return Pem.leaf("-----BEGIN CERTIFICATE-----\n" + base64 + "\n-----END CERTIFICATE-----");
    }
}
