package dev.kubeone.steps.settings;

import dev.kubeone.steps.kubeadm.ComponentFlags;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The cipher suites that KubeOne configures unless its manifest has {@code tlsCipherSuites}. */
final class KubeOneCipherSuites {

    private static final Pattern SUITE = Pattern.compile("TLS_\\w+");

    /** For etcd and the kubelet. */
    private static final String STRONG = """
            TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256 TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256
            TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384 TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384
            TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305 TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305
            """;

    private static final String API_SERVER = STRONG + """
            TLS_AES_128_GCM_SHA256 TLS_AES_256_GCM_SHA384 TLS_CHACHA20_POLY1305_SHA256
            TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA TLS_ECDHE_RSA_WITH_AES_128_CBC_SHA TLS_RSA_WITH_AES_128_CBC_SHA
            TLS_ECDHE_ECDSA_WITH_AES_256_CBC_SHA TLS_ECDHE_RSA_WITH_AES_256_CBC_SHA TLS_RSA_WITH_AES_256_CBC_SHA
            TLS_ECDHE_RSA_WITH_3DES_EDE_CBC_SHA TLS_RSA_WITH_3DES_EDE_CBC_SHA
            TLS_RSA_WITH_AES_128_GCM_SHA256 TLS_RSA_WITH_AES_256_GCM_SHA384
            """;

    private KubeOneCipherSuites() {}

    /** Whether a flag or a field of the kubelet has exactly these suites, in any order. */
    static boolean areIn(Setting setting) {
        return setting.name().matches("(tls-)?cipher-suites|tlsCipherSuites")
                && suites(setting.value())
                        .equals(suites(setting.component().equals(ComponentFlags.API_SERVER) ? API_SERVER : STRONG));
    }

    /** Go has two names for each ChaCha20 suite. */
    private static Set<String> suites(String text) {
        return SUITE.matcher(text.replace("POLY1305_SHA256", "POLY1305"))
                .results()
                .map(MatchResult::group)
                .collect(Collectors.toSet());
    }
}
