package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.Features;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.Map;

/**
 * Encrypts Secrets in etcd. The configuration file contains a key, so it is not a step input. See {@link Encryption}.
 */
final class SecretsAtRest implements ApiServerFeature {
    @Override
    public boolean wanted(Features features) {
        return features.encryptionProviders().enable();
    }

    @Override
    public List<String> flagPrefixes() {
        return List.of("encryption-provider-");
    }

    @Override
    public Map<String, String> flags(KubeOneCluster manifest) {
        return Map.of(Encryption.FLAG, Encryption.PATH, Encryption.FLAG + "-automatic-reload", "true");
    }
}
