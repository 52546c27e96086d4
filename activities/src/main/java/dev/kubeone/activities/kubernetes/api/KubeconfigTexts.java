package dev.kubeone.activities.kubernetes.api;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Generates kubeconfigs that let other Kubernetes clients use the same tunnel. */
public final class KubeconfigTexts {
    private static final String NAME = "kubeone";

    private KubeconfigTexts() {}

    public static String of(Config config) {
        var cluster = new TreeMap<String, Object>(Map.of("server", config.getMasterUrl()));
        put(cluster, "tls-server-name", NamedServerClients.SERVER_NAME);
        put(cluster, "certificate-authority-data", config.getCaCertData());
        if (config.isTrustCerts()) {
            cluster.put("insecure-skip-tls-verify", true);
        }
        var user = new TreeMap<String, Object>();
        put(user, "client-certificate-data", config.getClientCertData());
        put(user, "client-key-data", config.getClientKeyData());
        put(user, "token", config.getOauthToken());
        return Serialization.asJson(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Config",
                "current-context",
                NAME,
                "clusters",
                List.of(Map.of("name", NAME, "cluster", cluster)),
                "users",
                List.of(Map.of("name", NAME, "user", user)),
                "contexts",
                List.of(Map.of("name", NAME, "context", Map.of("cluster", NAME, "user", NAME)))));
    }

    private static void put(Map<String, Object> map, String key, String value) {
        if (value != null && !value.isEmpty()) {
            map.put(key, value);
        }
    }
}
