package dev.kubeone.manifests.templates;

import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.secret.SecretRef;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The secrets of the cloud provider and of registries as templates see them: each is a string or a placeholder.
 *
 * @param controller {@code .CredentialsCCM}
 * @param registries resolves a reference in the credentials of a registry
 */
public record CloudData(
        Map<String, ?> controller,
        Object controllerHash,
        Object machineHash,
        Object cloudConfig,
        Object csiConfig,
        Function<String, Object> registries) {
    private static final Pattern READ = Pattern.compile(
            "\\.(CredentialsCCM(Hash)?|\\w+CredentialsHash|CloudConfig|CSIConfig|RegistryCredentials|Registries)\\b");

    /** Whether the template may read any of these. */
    public static boolean readBy(String template) {
        return READ.matcher(template).find();
    }

    /** Returns the placeholder for each secret that the manifest has. */
    public static CloudData hidden(KubeOneCluster manifest, Object placeholder) {
        var provider = manifest.cloudProvider();
        var controller = new TreeMap<String, Object>();
        ControllerCredentials.of(manifest).names().forEach(name -> controller.put(name, placeholder));
        return new CloudData(
                controller,
                placeholder,
                placeholder,
                provider.cloudConfig().isEmpty() ? "" : placeholder,
                provider.csiConfig().isEmpty() ? "" : placeholder,
                reference -> placeholder);
    }

    Object registrySecret(String written) {
        return SecretRef.parse(written).isPresent() ? registries.apply(written) : written;
    }

    /** Adds the configuration that KubeOne generates for the AWS cloud controller. */
    CloudData withDefaults(KubeOneCluster manifest) {
        var provider = manifest.cloudProvider();
        if (provider.aws() == null
                || !provider.external()
                || !provider.cloudConfig().isEmpty()) {
            return this;
        }
        var config = Stream.of(manifest.clusterNetwork()
                        .ipFamily()
                        .toLowerCase(Locale.ROOT)
                        .split("\\+"))
                .map(family -> "\nNodeIPFamilies=\"" + family + "\"")
                .collect(Collectors.joining("", "[global]\nKubernetesClusterID=\"" + manifest.name() + "\"", ""));
        return new CloudData(controller, controllerHash, machineHash, config, csiConfig, registries);
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return controller.keySet().toString();
    }
}
