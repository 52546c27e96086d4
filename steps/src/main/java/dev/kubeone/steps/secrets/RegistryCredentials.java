package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import dev.kubeone.hosts.Secret;
import dev.kubeone.model.manifest.ContainerdRegistry.Auth;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;

/**
 * Passes registry credentials from the manifest to a host: as references in the plan's inputs, and as values
 * in the host's memory.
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

    /** Returns the values by their placeholder name in the files: a header, and the login for config.toml. */
    public static Map<String, Secret> values(Map<String, String> references, Secrets secrets) {
        var values = new TreeMap<String, Secret>();
        for (var key : references.keySet()) {
            if (key.endsWith(USERNAME)) {
                var registry = key.substring(0, key.length() - USERNAME.length());
                var token = value(references, registry + "__TOKEN", secrets);
                var login = token.isEmpty() ? basic(registry, references, secrets) : token;
                // Plans of older versions have a header for a token too.
                values.put(PREFIX + registry, new Secret((token.isEmpty() ? "Basic " : "Bearer ") + login));
                values.put(
                        PREFIX + registry + "_LOGIN",
                        new Secret(new String(JsonStringEncoder.getInstance().quoteAsString(login))));
            }
        }
        return values;
    }

    private static String basic(String name, Map<String, String> inputs, Secrets secrets) {
        var auth = value(inputs, name + "__AUTH", secrets);
        if (!auth.isEmpty()) {
            return auth;
        }
        var pair = value(inputs, name + USERNAME, secrets) + ":" + value(inputs, name + "__PASSWORD", secrets);
        return Base64.getEncoder().encodeToString(pair.getBytes(StandardCharsets.UTF_8));
    }

    private static String value(Map<String, String> inputs, String key, Secrets secrets) {
        return secrets.resolve(inputs.getOrDefault(key, "")).reveal();
    }
}
