package dev.kubeone.model.manifest;

/**
 * Trusted CA certificates and the validity periods of cluster certificates.
 *
 * @param bundle PEM certificates, or ""
 * @param file a PEM file relative to the manifest that takes precedence over {@code bundle}, or ""
 * @param certificateValidityPeriod validity of non-CA certificates, or "" for the kubeadm default
 * @param caCertificateValidityPeriod validity of CA certificates, or "" for the kubeadm default
 */
public record CertificateAuthority(
        String bundle, String file, String certificateValidityPeriod, String caCertificateValidityPeriod) {
    static final CertificateAuthority DEFAULTS = new CertificateAuthority("", "", "", "");
}
