package dev.kubeone.model.manifest;

import static dev.kubeone.model.fields.TextCheck.MIRROR;

import dev.kubeone.model.fields.Block;
import dev.kubeone.model.fields.Field;
import dev.kubeone.model.fields.Field.Form;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Mirrors, TLS settings and credentials for a registry. The key {@code *} matches all other registries.
 *
 * @param mirrors Mirrors to try, in order, before the registry itself.
 * @param overridePath Treat mirror URLs as including the full path of the registry API.
 * @param tlsConfig TLS settings for the mirrors.
 * @param auth Credentials for the registry.
 */
@Block("registry")
public record ContainerdRegistry(
        @Field(is = MIRROR, like = "[https://mirror.example.com]")
        List<String> mirrors,

        boolean overridePath,
        TlsConfig tlsConfig,
        @Nullable Auth auth) {
    public ContainerdRegistry {
        mirrors = List.copyOf(mirrors);
    }

    /**
     * TLS settings of a registry.
     *
     * @param insecureSkipVerify Skip verification of the registry's TLS certificate.
     */
    @Block("registry TLS")
    public record TlsConfig(boolean insecureSkipVerify) {}

    /**
     * Credentials of a registry. Each value is a secret reference ({@code env:NAME}, {@code file:PATH} or
     * {@code sealed:…}) by the time a manifest leaves the client; empty means none.
     *
     * @param username Reference to the username.
     * @param password Reference to the password.
     * @param auth Reference to the base64-encoded {@code user:password}.
     * @param identityToken Reference to an identity token.
     */
    @Block("registry credentials")
    public record Auth(
            @Field(as = Form.SECRET, like = "env:REGISTRY_USER")
            String username,

            @Field(as = Form.SECRET, like = "env:REGISTRY_PASSWORD")
            String password,

            @Field(as = Form.SECRET, like = "file:/etc/kubeone/registry-auth")
            String auth,

            @Field(as = Form.SECRET, like = "env:REGISTRY_TOKEN")
            String identityToken) {}
}
