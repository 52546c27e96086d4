package dev.kubeone.transfer.http;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The trusted CAs: those of the JVM, of {@code SSL_CERT_FILE} and {@code SSL_CERT_DIR}, and of the operating system's
 * bundle. A trust store that is set with {@code -Djavax.net.ssl.trustStore} replaces the first and the last.
 */
final class CaCertificates {
    static final String FILE = "SSL_CERT_FILE";

    private static final Logger LOG = LoggerFactory.getLogger(CaCertificates.class);
    private static final String DIRECTORIES = "SSL_CERT_DIR";
    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]+-----END CERTIFICATE-----");

    /** Debian, RHEL, SUSE, and Alpine or macOS. */
    private static final List<String> SYSTEM_BUNDLES = List.of(
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem");

    private CaCertificates() {}

    static X509TrustManager trusted(Map<String, String> environment) throws IOException, GeneralSecurityException {
        var all = new HashSet<Certificate>(List.of(manager(null).getAcceptedIssuers()));
        var file = environment.getOrDefault(FILE, "");
        if (!file.isEmpty()) {
            var named = read(Path.of(file));
            if (named.isEmpty()) {
                throw new HttpSettingsException(
                        FILE + " is " + file + ", which is not a readable file with PEM certificates");
            }
            all.addAll(named);
        }
        for (var other : otherFiles(environment)) {
            all.addAll(read(other));
        }
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var certificate : all) {
            store.setCertificateEntry("ca-" + store.size(), certificate);
        }
        return manager(store);
    }

    private static List<Path> otherFiles(Map<String, String> environment) throws IOException {
        var files = new ArrayList<Path>();
        if (System.getProperty("javax.net.ssl.trustStore") == null) {
            SYSTEM_BUNDLES.stream()
                    .map(Path::of)
                    .filter(Files::exists)
                    .findFirst()
                    .ifPresent(files::add);
        }
        for (var name : environment.getOrDefault(DIRECTORIES, "").split(":")) {
            if (!name.isEmpty() && Files.isDirectory(Path.of(name))) {
                try (var entries = Files.list(Path.of(name))) {
                    entries.filter(Files::isRegularFile).forEach(files::add);
                }
            }
        }
        return files;
    }

    /** Skips what is unreadable, as OpenSSL and Go do, so that one bad entry does not disable a bundle. */
    private static List<Certificate> read(Path file) throws CertificateException {
        String text;
        try {
            text = Files.readString(file, StandardCharsets.ISO_8859_1);
        } catch (IOException e) {
            LOG.debug("Could not read CA certificates from {}", file, e);
            return List.of();
        }
        var factory = CertificateFactory.getInstance("X.509");
        var found = new ArrayList<Certificate>();
        for (var block = PEM.matcher(text); block.find(); ) {
            try {
                found.add(factory.generateCertificate(
                        new ByteArrayInputStream(block.group().getBytes(StandardCharsets.ISO_8859_1))));
            } catch (CertificateException e) {
                LOG.debug("Skipped an invalid certificate in {}", file, e);
            }
        }
        return found;
    }

    /** @param store null for the JVM's own */
    private static X509TrustManager manager(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init(store);
        return (X509TrustManager) factory.getTrustManagers()[0];
    }

    /** Accepts any certificate for any name. */
    static final class Unverified extends X509ExtendedTrustManager {
        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return new X509Certificate[0];
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) {}

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) {}
    }
}
