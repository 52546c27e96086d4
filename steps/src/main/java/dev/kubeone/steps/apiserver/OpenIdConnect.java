package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Authenticates users with an OpenID Connect provider. */
final class OpenIdConnect implements ApiServerFeature {
    /** The API server's value for "no prefix". */
    private static final String NO_PREFIX = "-";

    @Override
    public boolean wanted(Features features) {
        return features.openidConnect().enable();
    }

    @Override
    public List<String> flagPrefixes() {
        return List.of("oidc-");
    }

    @Override
    public Map<String, String> flags(KubeOneCluster manifest) {
        var config = manifest.features().openidConnect().config();
        var flags = new TreeMap<String, String>();
        flags.put("oidc-issuer-url", config.issuerUrl());
        flags.put("oidc-client-id", config.clientId());
        put(flags, "oidc-username-claim", config.usernameClaim());
        put(flags, "oidc-username-prefix", config.usernamePrefix());
        put(flags, "oidc-groups-claim", config.groupsClaim());
        // Only the username prefix accepts "-". For groups, the flag is omitted.
        put(flags, "oidc-groups-prefix", config.groupsPrefix().equals(NO_PREFIX) ? "" : config.groupsPrefix());
        put(flags, "oidc-required-claim", config.requiredClaim());
        put(flags, "oidc-signing-algs", config.signingAlgs());
        put(flags, "oidc-ca-file", config.caFile());
        return flags;
    }

    @Override
    public Stream<Mount> mounts(KubeOneCluster manifest) {
        var file = manifest.features().openidConnect().config().caFile();
        return file.isEmpty() ? Stream.of() : Stream.of(new Mount("oidc-ca", file, true, "File"));
    }

    private static void put(Map<String, String> to, String flag, String value) {
        if (!value.isEmpty()) {
            to.put(flag, value);
        }
    }
}
