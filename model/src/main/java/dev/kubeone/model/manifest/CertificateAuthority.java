package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.CERTIFICATES;
import static dev.kubeone.model.fields.TextCheck.DURATION;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;

/**
 * Trusted CA certificates and the validity periods of cluster certificates.
 *
 * @param bundle Additional CA certificates for cluster components to trust.
 * @param file Path to a CA bundle file, relative to the manifest, as an alternative to {@code bundle}.
 * @param certificateValidityPeriod Validity period of non-CA certificates.
 * @param caCertificateValidityPeriod Validity period of CA certificates.
 */
@Block("certificate authority")
public record CertificateAuthority(
        @Field(is = CERTIFICATES, as = Form.LINES) String bundle,
        @Field(like = "./ca.pem") String file,

        @Field(is = DURATION, shown = "one year (kubeadm default)", like = "8760h")
        String certificateValidityPeriod,

        @Field(is = DURATION, shown = "ten years (kubeadm default)", like = "87600h")
        String caCertificateValidityPeriod) {}
