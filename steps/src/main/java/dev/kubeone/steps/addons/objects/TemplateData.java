package dev.kubeone.steps.addons.objects;

import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.model.manifest.KubeOneCluster;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * What templates know, by the names that KubeOne's users have in theirs: {@code .Config} is the manifest with its defaults,
 * {@code .Params} are the addon's parameters, {@code .Credentials} and {@code .CustomCredentials} those of the credentials
 * file. A component of the catalog has {@code .Images}, and where it reads them the provider's {@code .Credentials} and
 * {@code .CSIConfig}.
 */
final class TemplateData {
    /** In {@code .Certificates}: that of the cluster's authority. */
    static final String AUTHORITY = "KubernetesCA";

    private static final JsonMapper JSON = JsonMapper.builder()
            .disable(SerializationFeature.FAIL_ON_EMPTY_BEANS)
            .propertyNamingStrategy(new GoNames())
            .build();

    private final KubeOneCluster manifest;
    private final Map<String, String> secrets;
    private final UnaryOperator<String> parameter;
    private final Map<String, Object> config;
    private final Map<String, String> certificates;
    private final TemplateFunctions functions;

    /**
     * @param secrets references by the path that they have in the data
     * @param parameter what stands in a template for a parameter's text, or for a reference
     * @param authority certificate of the cluster's authority, or ""
     */
    TemplateData(
            KubeOneCluster manifest, Map<String, String> secrets, UnaryOperator<String> parameter, String authority) {
        this.manifest = manifest;
        this.secrets = secrets;
        this.parameter = parameter;
        this.config = KubeoneConfig.of(JSON.convertValue(manifest, new TypeReference<>() {}), manifest);
        this.certificates = Map.of(AUTHORITY, authority);
        this.functions = new TemplateFunctions(
                manifest.registryConfiguration().overwriteRegistry(),
                manifest.certificateAuthority().bundle());
    }

    /** What one render gets. */
    record Values(Map<String, Object> data, TemplateFunctions functions) {}

    Values ofAddon(String name) {
        return values(name::equals, Map.of(), Map.of());
    }

    /** @param cloud what the component reads of what was given for the provider */
    Values ofComponent(Component component, Map<String, Object> cloud) {
        return values(
                component::isCalled,
                cloud,
                component.images(
                        manifest.versions().kubernetes(),
                        manifest.registryConfiguration().overwriteRegistry()));
    }

    private Values values(Predicate<String> called, Map<String, Object> cloud, Map<String, String> images) {
        var data = new TreeMap<String, Object>(Map.of(
                "Config",
                config,
                "Params",
                texts(AddonParameters.of(manifest.addons(), secrets, called)),
                "Credentials",
                texts(AddonParameters.below(secrets, "Credentials/")),
                "CustomCredentials",
                texts(AddonParameters.below(secrets, "CustomCredentials/")),
                "Certificates",
                certificates,
                "Images",
                images));
        data.putAll(cloud);
        return new Values(data, functions);
    }

    private Map<String, String> texts(Map<String, String> references) {
        var texts = new TreeMap<>(references);
        texts.replaceAll((key, text) -> parameter.apply(text));
        return texts;
    }
}
