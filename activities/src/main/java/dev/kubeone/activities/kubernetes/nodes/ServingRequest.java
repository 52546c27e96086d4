package dev.kubeone.activities.kubernetes.nodes;

import io.fabric8.kubernetes.api.model.certificates.v1.CertificateSigningRequest;
import java.io.IOException;
import java.io.StringReader;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.style.BCStyle;
import org.bouncycastle.asn1.x500.style.IETFUtils;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;

/** A kubelet's request for a serving certificate. */
record ServingRequest(CertificateSigningRequest request) {
    static final String SIGNER = "kubernetes.io/kubelet-serving";
    private static final String NODES = "system:nodes";
    private static final Set<String> USAGES = Set.of("digital signature", "key encipherment", "server auth");

    /** Returns whether this node sent the request. The API server sets the username, so it cannot be forged. */
    boolean from(String node) {
        var spec = request.getSpec();
        return SIGNER.equals(spec.getSignerName()) && user(node).equals(spec.getUsername());
    }

    Instant made() {
        return Instant.parse(request.getMetadata().getCreationTimestamp());
    }

    boolean approved() {
        return has("Approved");
    }

    boolean waits() {
        return !approved() && !has("Denied") && !has("Failed");
    }

    private boolean has(String condition) {
        return request.getStatus() != null
                && request.getStatus().getConditions().stream()
                        .anyMatch(each -> each.getType().equals(condition));
    }

    /**
     * Describes anything in the request beyond a serving certificate for this node's names and addresses.
     *
     * @param names the names and addresses of the node's host
     */
    Optional<String> excess(String node, Set<String> names) {
        try (var pem = new PEMParser(new StringReader(
                new String(Base64.getDecoder().decode(request.getSpec().getRequest()), StandardCharsets.US_ASCII)))) {
            return pem.readObject() instanceof PKCS10CertificationRequest csr
                    ? excess(csr, node, names)
                    : Optional.of("something other than a certificate");
        } catch (IOException | IllegalArgumentException e) {
            return Optional.of("a certificate that cannot be read: " + e.getMessage());
        }
    }

    private Optional<String> excess(PKCS10CertificationRequest csr, String node, Set<String> names) {
        if (!USAGES.containsAll(request.getSpec().getUsages())) {
            return Optional.of("the usages " + request.getSpec().getUsages());
        }
        if (!subject(csr, BCStyle.CN).equals(List.of(user(node)))
                || !subject(csr, BCStyle.O).equals(List.of(NODES))) {
            return Optional.of("the subject " + csr.getSubject());
        }
        var known = names.stream().map(ServingRequest::plain).collect(Collectors.toSet());
        return alternatives(csr).stream()
                .filter(name -> !known.contains(name))
                .findFirst()
                .map(name -> "the name " + name);
    }

    private static List<String> subject(PKCS10CertificationRequest csr, ASN1ObjectIdentifier part) {
        return Arrays.stream(csr.getSubject().getRDNs())
                .flatMap(each -> Arrays.stream(each.getTypesAndValues()))
                .filter(each -> each.getType().equals(part))
                .map(each -> IETFUtils.valueToString(each.getValue()))
                .toList();
    }

    private static List<String> alternatives(PKCS10CertificationRequest csr) {
        var names = GeneralNames.fromExtensions(csr.getRequestedExtensions(), Extension.subjectAlternativeName);
        return names == null
                ? List.of()
                : Arrays.stream(names.getNames()).map(ServingRequest::text).toList();
    }

    /** Other name types never match an allowed name. */
    private static String text(GeneralName name) {
        return switch (name.getTagNo()) {
            case GeneralName.dNSName -> plain(name.getName().toString());
            case GeneralName.iPAddress ->
                address(ASN1OctetString.getInstance(name.getName()).getOctets());
            default -> name.toString();
        };
    }

    private static String address(byte[] octets) {
        try {
            return InetAddress.getByAddress(octets).getHostAddress();
        } catch (UnknownHostException e) {
            return "of " + octets.length + " bytes";
        }
    }

    /** Normalizes a name. An IPv6 address has several textual forms. */
    private static String plain(String name) {
        try {
            return name.matches("[0-9a-fA-F:.]*[:.][0-9a-fA-F:.]*")
                    ? InetAddress.getByName(name).getHostAddress()
                    : name.toLowerCase(Locale.ROOT);
        } catch (UnknownHostException e) {
            return name;
        }
    }

    private static String user(String node) {
        return "system:node:" + node;
    }
}
