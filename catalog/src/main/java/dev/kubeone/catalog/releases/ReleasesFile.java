package dev.kubeone.catalog.releases;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.kubeone.catalog.resources.Resource;

/** Loads the catalog of Kubernetes releases. An invalid file indicates a broken build. */
final class ReleasesFile {
    private static final YAMLMapper YAML = YAMLMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
            .enable(DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES)
            .build();

    private ReleasesFile() {}

    static KubernetesReleases read(String resource) {
        return new Resource(ReleasesFile.class, "/" + resource)
                .read(text -> YAML.readValue(text, KubernetesReleases.class));
    }
}
