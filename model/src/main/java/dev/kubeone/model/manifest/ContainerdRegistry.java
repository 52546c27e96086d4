package dev.kubeone.model.manifest;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mirrors, TLS settings and credentials for a registry. The key {@code *} matches all other registries.
 *
 * @param auth the credentials, or null if none are required
 */
public record ContainerdRegistry(
        List<String> mirrors,
        boolean overridePath,
        TlsConfig tlsConfig,
        @Nullable Auth auth) {
    public ContainerdRegistry {
        mirrors = mirrors == null ? List.of() : List.copyOf(mirrors);
        tlsConfig = tlsConfig == null ? TlsConfig.DEFAULTS : tlsConfig;
    }

    /** TLS settings of a registry. */
    public record TlsConfig(boolean insecureSkipVerify) {
        public static final TlsConfig DEFAULTS = new TlsConfig(false);
    }

    /**
     * Credentials of a registry. Each value is a secret reference ({@code env:NAME}, {@code file:PATH} or
     * {@code sealed:…}) by the time a manifest leaves the client; empty means none.
     */
    public record Auth(String username, String password, String auth, String identityToken) {}
}
