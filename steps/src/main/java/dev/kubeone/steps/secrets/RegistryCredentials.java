package dev.kubeone.steps.secrets;

import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.ContainerdRegistry.Auth;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Passes registry credentials from the manifest to a host: as references in the plan's inputs, and as an Authorization
 * header in the host's memory.
 */
public final class RegistryCredentials {
    private static final String USERNAME = "__USERNAME";
    private static final String PREFIX = "REGISTRY_AUTH_";

    private RegistryCredentials() {}

    /** Inputs for a plan, without their prefix: {@code 0__USERNAME → env:NAME}. */
    public static Map<String, String> references(Map<String, Auth> credentials) {
        var inputs = new TreeMap<String, String>();
        credentials.forEach((name, auth) -> {
            var registry = name.substring(PREFIX.length());
            inputs.put(registry + USERNAME, auth.username());
            inputs.put(registry + "__PASSWORD", auth.password());
            inputs.put(registry + "__AUTH", auth.auth());
            inputs.put(registry + "__TOKEN", auth.identityToken());
        });
        return inputs;
    }

    /** Returns the headers by their placeholder name in the files. */
    public static Map<String, Secret> headers(Map<String, String> references, Secrets secrets) {
        var headers = new TreeMap<String, Secret>();
        references.keySet().stream()
                .filter(key -> key.endsWith(USERNAME))
                .map(key -> key.substring(0, key.length() - USERNAME.length()))
                .forEach(registry -> headers.put(PREFIX + registry, header(registry, references, secrets)));
        return headers;
    }

    private static Secret header(String name, Map<String, String> inputs, Secrets secrets) {
        var token = value(inputs, name + "__TOKEN", secrets);
        if (!token.isEmpty()) {
            return new Secret("Bearer " + token);
        }
        var auth = value(inputs, name + "__AUTH", secrets);
        if (!auth.isEmpty()) {
            return new Secret("Basic " + auth);
        }
        var pair = value(inputs, name + "__USERNAME", secrets) + ":" + value(inputs, name + "__PASSWORD", secrets);
        return new Secret("Basic " + Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8)));
    }

    private static String value(Map<String, String> inputs, String key, Secrets secrets) {
        return secrets.resolve(inputs.getOrDefault(key, "")).reveal();
    }
}
