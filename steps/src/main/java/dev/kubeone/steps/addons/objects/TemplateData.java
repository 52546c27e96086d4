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
 * The template variables, with the same names as in KubeOne. {@code .Config} is the defaulted manifest, {@code .Params}
 * holds the addon's parameters, and {@code .Credentials} and {@code .CustomCredentials} are read from the credentials
 * file. Catalog components also have {@code .Images} and, if they read them, the provider's {@code .Credentials} and
 * {@code .CSIConfig}.
 */
final class TemplateData {
    /** The key of the cluster CA in {@code .Certificates}. */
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
     * @param secrets references by their path in the template data
     * @param parameter maps a parameter or reference to its value in the template
     * @param authority the cluster CA certificate, or ""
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

    /** The input of one rendering. */
    record Values(Map<String, Object> data, TemplateFunctions functions) {}

    Values ofAddon(String name) {
        return values(name::equals, Map.of(), Map.of());
    }

    /** @param cloud the cloud provider values that the component reads */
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
