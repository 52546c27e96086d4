package dev.kubeone.steps.pki;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.kubeone.model.digest.Sha256;
import dev.kubeone.model.facts.CheckFact;
import dev.kubeone.steps.check.Collected;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Derives facts from the certificates and public keys that {@code collect.sh} has passed. Times are those of the host's clock. */
record PkiReading(Collected host) {
    private static final String KUBERNETES = "/etc/kubernetes/";
    private static final String PKI = KUBERNETES + "pki/";
    private static final String KUBELET_CLIENT = "/var/lib/kubelet/pki/kubelet-client-current.pem";

    /** The kubelet rotates a one-year certificate at the latest this long before it expires. */
    private static final Duration ROTATION = Duration.ofDays(36);

    /** CAs are valid for ten years and are not renewed. These expire together, after one year. */
    private static final Pattern RENEWED = Pattern.compile(KUBERNETES
            + "(pki/(apiserver.*|front-proxy-client|etcd/(server|peer|healthcheck-client))\\.crt"
            + "|(admin|super-admin|controller-manager|scheduler)\\.conf)");

    private static final Pattern KEY_ID = Pattern.compile("\"kid\":\"([^\"]+)\"");
    private static final int DNS_NAME = 2;
    private static final int IP_ADDRESS = 7;

    void read() {
        kubelet();
        if (host.raw("api-server").isPresent()) {
            untrusted("ca.crt", PKI + "apiserver.crt", PKI + "apiserver-kubelet-client.crt", KUBELET_CLIENT);
            untrusted(
                    "etcd/ca.crt",
                    PKI + "apiserver-etcd-client.crt",
                    PKI + "etcd/server.crt",
                    PKI + "etcd/peer.crt",
                    PKI + "etcd/healthcheck-client.crt");
            untrusted("front-proxy-ca.crt", PKI + "front-proxy-client.crt");
            tokenKeys();
        }
        lifetimes();
    }

    private void kubelet() {
        if (host.raw("serving-requested").isPresent()
                && !validFor("/var/lib/kubelet/pki/kubelet-server-current.pem", ROTATION)) {
            host.put("cluster.awaitsCertificate", true);
        }
        if (host.raw("kubelet-rotates").isPresent() && !validFor(KUBELET_CLIENT, Duration.ZERO)) {
            host.put("cluster.expired", true);
        }
        // Users sometimes overwrite the file with admin.conf when its certificate expires.
        var user = Pem.subject(text(KUBERNETES + "kubelet.conf"));
        if (!user.isEmpty() && !user.startsWith("system:node:")) {
            host.add(CheckFact.of("pki.kubeletUser", user));
        } else if (host.raw("kubelet-embeds").isPresent()) {
            host.add(CheckFact.of("pki.embeddedKubeletCertificate"));
        }
    }

    private boolean validFor(String path, Duration time) {
        return Pem.leaf(text(path))
                .filter(leaf ->
                        leaf.getNotAfter().toInstant().isAfter(host.now().plus(time)))
                .isPresent();
    }

    /** Must agree with {@code other_authorities} in {@code certificates.sh}, which has the reasons. */
    private void untrusted(String caFile, String... paths) {
        var trusted = readable(PKI + caFile);
        var issuers = Stream.of(paths).flatMap(path -> readable(path).stream()).toList();
        var bySignature = Stream.of(paths)
                .filter(path -> !readable(path).isEmpty())
                .collect(Collectors.partitioningBy(path -> chains(readable(path).get(0), issuers, trusted)));
        if (!trusted.isEmpty()
                && (paths.length == 1
                        || !bySignature.getOrDefault(true, List.of()).isEmpty())) {
            bySignature.getOrDefault(false, List.of()).forEach(path -> host.add(CheckFact.of("pki.untrusted", path)));
        }
    }

    private static boolean chains(
            X509Certificate certificate, List<X509Certificate> issuers, List<X509Certificate> trusted) {
        var others =
                issuers.stream().filter(issuer -> !issuer.equals(certificate)).toList();
        return trusted.stream().anyMatch(ca -> signed(certificate, ca))
                || others.stream().anyMatch(issuer -> signed(certificate, issuer) && chains(issuer, others, trusted));
    }

    private static boolean signed(X509Certificate certificate, X509Certificate issuer) {
        if (!certificate.getIssuerX500Principal().equals(issuer.getSubjectX500Principal())) {
            return false;
        }
        try {
            certificate.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }

    /** Checks whether the API server still has the key that signed the tokens of pods. */
    private void tokenKeys() {
        var known = new HashSet<String>();
        for (var file : host.allRaw("token-key")) {
            var ids = keyIds(file);
            if (ids.isEmpty()) {
                host.add(CheckFact.of(
                        "pki." + CheckFact.UNKNOWN,
                        "service account tokens",
                        file.lines().findFirst().orElse("") + " does not contain a readable key"));
                return;
            }
            known.addAll(ids);
        }
        if (host.allRaw("token-header").stream().flatMap(PkiReading::signer).anyMatch(id -> !known.contains(id))) {
            host.add(CheckFact.of("pki.replacedTokenKey", PKI + "sa.pub"));
        }
    }

    private static List<String> keyIds(String file) {
        try {
            return Pem.blocks(file, "PUBLIC KEY").stream()
                    .map(der -> Base64.getUrlEncoder()
                            .withoutPadding()
                            .encodeToString(Sha256.create().digest(der)))
                    .toList();
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }

    private static Stream<String> signer(String header) {
        try {
            return KEY_ID.matcher(new String(Base64.getUrlDecoder().decode(header), UTF_8))
                    .results()
                    .map(id -> id.group(1));
        } catch (IllegalArgumentException notAToken) {
            return Stream.empty();
        }
    }

    private void lifetimes() {
        var paths = host.rawNames().stream().filter(RENEWED.asMatchPredicate()).toList();
        if (paths.stream().noneMatch(path -> path.endsWith(".crt"))) {
            return;
        }
        var certificates = new ArrayList<X509Certificate>();
        for (var path : paths) {
            try {
                for (var certificate : Pem.certificates(text(path))) {
                    certificates.add(certificate);
                    serverNames(certificate).forEach(name -> host.put("apiserver.name", name));
                }
            } catch (IllegalArgumentException | CertificateParsingException e) {
                host.add(CheckFact.of(
                        "pki." + CheckFact.INCOMPLETE, "certificates", path + " does not contain a valid certificate"));
                return;
            }
        }
        certificates.stream()
                .min(Comparator.comparing(X509Certificate::getNotAfter))
                .ifPresent(first -> {
                    var until = first.getNotAfter().toInstant();
                    host.put(
                            "certificates.hold",
                            Duration.between(host.now(), until).toSeconds());
                    host.put(
                            "certificates.life",
                            Duration.between(first.getNotBefore().toInstant(), until)
                                    .toSeconds());
                });
    }

    private static List<Object> serverNames(X509Certificate certificate) throws CertificateParsingException {
        var names =
                Pem.commonName(certificate).equals("kube-apiserver") ? certificate.getSubjectAlternativeNames() : null;
        return names == null
                ? List.of()
                : names.stream()
                        .filter(name ->
                                name.get(0).equals(DNS_NAME) || name.get(0).equals(IP_ADDRESS))
                        .<Object>map(name -> name.get(1))
                        .toList();
    }

    /** A malformed file is reported by {@link #lifetimes} or as expired. */
    private List<X509Certificate> readable(String path) {
        try {
            return Pem.certificates(text(path));
        } catch (IllegalArgumentException malformed) {
            return List.of();
        }
    }

    private String text(String path) {
        return host.raw(path).orElse("");
    }
}
