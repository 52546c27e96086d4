package dev.kubeone.model.access;

/**
 * A client certificate. It is useless without the private key, which only the client has.
 *
 * @param certificate in PEM format
 * @param certificateAuthority the cluster's CA certificates in PEM format
 * @param limitedByCa whether the lifetime was shortened because the CA expires first
 */
public record ClientCertificateAnswer(
        String certificate, String certificateAuthority, long expiresAtMs, boolean limitedByCa) {}
