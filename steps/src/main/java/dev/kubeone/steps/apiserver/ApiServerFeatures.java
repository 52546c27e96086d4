package dev.kubeone.steps.apiserver;

import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.List;
import java.util.stream.Stream;

/** The one list of what the API server may do because the manifest says so. */
public final class ApiServerFeatures {
    /** In the order of their admission plugins and mounts. */
    public static final List<ApiServerFeature> ALL = List.of(
            new AuditLog(),
            new AlwaysPullImages(),
            new EventRateLimit(),
            new PodNodeSelector(),
            new PodSecurity(),
            new OpenIdConnect(),
            new SecretsAtRest());

    private ApiServerFeatures() {}

    /** Those that the manifest wants. */
    public static Stream<ApiServerFeature> wanted(KubeOneCluster manifest) {
        return ALL.stream().filter(feature -> feature.wanted(manifest.features()));
    }
}
