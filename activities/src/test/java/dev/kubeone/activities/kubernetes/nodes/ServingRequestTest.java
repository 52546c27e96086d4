package dev.kubeone.activities.kubernetes.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequestBuilder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.util.Arrays;
import java.util.Base64;
import java.util.Set;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.ExtensionsGenerator;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.junit.jupiter.api.Test;

class ServingRequestTest {
    private static final Set<String> HOST = Set.of("w-1", "192.0.2.14", "2001:db8::14");
    private static final GeneralName NAME = new GeneralName(GeneralName.dNSName, "w-1");

    @Test
    void acceptsNamesAndAddressesOfTheHost() throws Exception {
        assertThat(excess(
                        "O=system:nodes,CN=system:node:w-1", NAME, address("192.0.2.14"), address("2001:db8:0:0::14")))
                .isEmpty();
    }

    @Test
    void anythingElseIsNamed() throws Exception {
        assertThat(excess("O=system:nodes,CN=system:node:w-1", NAME, address("192.0.2.10")))
                .isEqualTo("the name 192.0.2.10");
        assertThat(excess(
                        "O=system:nodes,CN=system:node:w-1",
                        new GeneralName(GeneralName.dNSName, "kubernetes.default")))
                .isEqualTo("the name kubernetes.default");
        assertThat(excess(
                        "O=system:nodes,CN=system:node:w-1",
                        new GeneralName(GeneralName.uniformResourceIdentifier, "spiffe://x")))
                .startsWith("the name");
        assertThat(excess("O=system:nodes,CN=system:node:w-2", NAME)).startsWith("the subject");
        assertThat(excess("O=system:masters,CN=system:node:w-1", NAME)).startsWith("the subject");
        assertThat(excess("O=system:nodes,O=system:masters,CN=system:node:w-1", NAME))
                .startsWith("the subject");
    }

    @Test
    void requestsOfOthersAreNotTheNodes() throws Exception {
        var request = new ServingRequest(request("O=system:nodes,CN=system:node:w-1", NAME));

        assertThat(request.from("w-1")).isTrue();
        assertThat(request.from("w-2")).isFalse();
        assertThat(request.waits()).isTrue();
    }

    private static GeneralName address(String address) {
        return new GeneralName(GeneralName.iPAddress, address);
    }

    private static String excess(String subject, GeneralName... names) throws Exception {
        return new ServingRequest(request(subject, names)).excess("w-1", HOST).orElse("");
    }

    private static CertificateSigningRequest request(String subject, GeneralName... names)
            throws GeneralSecurityException, IOException, OperatorCreationException {
        var keys = KeyPairGenerator.getInstance("EC").generateKeyPair();
        var extensions = new ExtensionsGenerator();
        extensions.addExtension(Extension.subjectAlternativeName, false, new GeneralNames(names));
        var asked = new JcaPKCS10CertificationRequestBuilder(new X500Name(subject), keys.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, extensions.generate())
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate()));
        var pem = "-----BEGIN CERTIFICATE REQUEST-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(asked.getEncoded())
                + "\n-----END CERTIFICATE REQUEST-----\n";
        return new CertificateSigningRequestBuilder()
                .withNewMetadata()
                .withName("csr")
                .endMetadata()
                .withNewSpec()
                .withSignerName("kubernetes.io/kubelet-serving")
                .withUsername("system:node:w-1")
                .withUsages(Arrays.asList("digital signature", "server auth"))
                .withRequest(Base64.getEncoder().encodeToString(pem.getBytes(StandardCharsets.US_ASCII)))
                .endSpec()
                .build();
    }
}
