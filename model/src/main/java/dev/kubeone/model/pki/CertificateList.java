package dev.kubeone.model.pki;

import java.util.List;

/** The certificates on a cluster's hosts. It contains no keys. */
public record CertificateList(String cluster, List<Entry> certificates, List<Unchecked> unchecked) {
    public CertificateList {
        certificates = List.copyOf(certificates);
        unchecked = List.copyOf(unchecked);
    }

    /**
     * One certificate in a file. Bundles and kubeconfigs have several.
     *
     * @param names the subject alternative names
     * @param sha256 the fingerprint in hex, which distinguishes CAs with the same subject
     */
    public record Entry(
            String host,
            String file,
            boolean ca,
            String subject,
            String issuer,
            List<String> names,
            long expiresAtMs,
            String sha256) {
        public Entry {
            names = List.copyOf(names);
        }
    }

    /** A host or file that could not be read. */
    public record Unchecked(String host, String reason) {}
}
