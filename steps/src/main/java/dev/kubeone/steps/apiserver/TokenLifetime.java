package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;

/** Service account tokens in pods expire after one hour. By default, the API server extends them to a year. */
final class TokenLifetime implements ApiServerFeature {
    private static final String FLAG = "service-account-extend-token-expiration";

    @Override
    public boolean wanted(Features features) {
        return features.cisHardening().enable();
    }

    @Override
    public List<String> flagPrefixes() {
        return List.of(FLAG);
    }

    @Override
    public Map<String, String> flags(KubeOneCluster manifest) {
        return Map.of(FLAG, "false");
    }
}
