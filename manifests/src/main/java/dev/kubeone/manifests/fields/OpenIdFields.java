package dev.kubeone.manifests.fields;

import static dev.kubeone.manifests.fields.Kinds.flag;
import static dev.kubeone.manifests.fields.Kinds.text;

import dev.kubeone.manifests.rules.TextCheck;
import dev.kubeone.manifests.schema.Field;
import dev.kubeone.manifests.schema.Shape;
import dev.kubeone.manifests.schema.Values;
import dev.kubeone.model.manifest.Features;

/** Fields of {@link Features.OpenIdConnect}. */
final class OpenIdFields {

    static final Field<Boolean> ENABLE = flag("enable", "Enable OpenID Connect authentication.");
    static final Field<String> ISSUER = text("issuerUrl", TextCheck.HTTPS_URL, "URL of the OpenID Connect issuer.")
            .like("https://login.example.com");
    static final Field<String> CLIENT_ID = text("clientId", TextCheck.ANY, "Client ID that tokens must be issued for.")
            .or("kubernetes");
    static final Field<String> USERNAME_CLAIM = text("usernameClaim", TextCheck.ANY, "Claim to use as the username.")
            .or("sub");
    static final Field<String> USERNAME_PREFIX = text(
                    "usernamePrefix", TextCheck.ANY, "Prefix for usernames. `-` disables the prefix.")
            .or("oidc:");
    static final Field<String> GROUPS_CLAIM = text(
                    "groupsClaim", TextCheck.ANY, "Claim that contains the user's groups.")
            .or("groups");
    static final Field<String> GROUPS_PREFIX = text(
                    "groupsPrefix", TextCheck.ANY, "Prefix for group names. `-` disables the prefix.")
            .or("oidc:");
    static final Field<String> REQUIRED_CLAIM = text(
                    "requiredClaim", TextCheck.CLAIM, "Claim and value that a token must contain.")
            .like("department=ops");
    static final Field<String> SIGNING_ALGS = text(
                    "signingAlgs", TextCheck.SIGNING_ALGORITHMS, "Accepted signing algorithms.")
            .or("RS256")
            .like("\"RS256,ES256\"");
    static final Field<String> CA_FILE = text(
                    "caFile",
                    TextCheck.ABSOLUTE_PATH,
                    "Path to the issuer's CA certificates on the control plane hosts.")
            .orDerived("the CA certificates in the API server image")
            .like("/etc/kubernetes/pki/oidc-ca.crt");
    static final Field<Features.OpenIdConnectConfig> CONFIG = Field.of(
            "config",
            Kinds.shape(
                    "OpenID Connect settings",
                    OpenIdFields::config,
                    ISSUER,
                    CLIENT_ID,
                    USERNAME_CLAIM,
                    USERNAME_PREFIX,
                    GROUPS_CLAIM,
                    GROUPS_PREFIX,
                    REQUIRED_CLAIM,
                    SIGNING_ALGS,
                    CA_FILE),
            "OpenID Connect settings.");
    static final Shape<Features.OpenIdConnect> SHAPE = Kinds.shape(
            "OpenID Connect", v -> new Features.OpenIdConnect(v.get(ENABLE), v.get(CONFIG)), ENABLE, CONFIG);

    private static Features.OpenIdConnectConfig config(Values v) {
        return new Features.OpenIdConnectConfig(
                v.get(ISSUER),
                v.get(CLIENT_ID),
                v.get(USERNAME_CLAIM),
                v.get(USERNAME_PREFIX),
                v.get(GROUPS_CLAIM),
                v.get(GROUPS_PREFIX),
                v.get(REQUIRED_CLAIM),
                v.get(SIGNING_ALGS),
                v.get(CA_FILE));
    }

    private OpenIdFields() {}
}
