package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.stream.Stream;

/** The list of optional API server features. */
public final class ApiServerFeatures {
    /** The order determines the order of admission plugins and mounts. */
    public static final List<ApiServerFeature> ALL = List.of(
            new AuditLog(),
            new AlwaysPullImages(),
            new EventRateLimit(),
            new PodNodeSelector(),
            new PodSecurity(),
            new OpenIdConnect(),
            new Authentication(),
            new TokenLifetime(),
            new SecretsAtRest());

    private ApiServerFeatures() {}

    /** Returns the features that the manifest enables. */
    public static Stream<ApiServerFeature> wanted(KubeOneCluster manifest) {
        return ALL.stream().filter(feature -> feature.wanted(manifest.features()));
    }
}
