package dev.kubeone.steps.addons.objects;

import dev.kubeone.catalog.components.CloudInput;
import dev.kubeone.catalog.components.Component;
import dev.kubeone.hosts.Secret;
import dev.kubeone.manifests.templates.CloudData;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.SecretHeuristics;
import dev.kubeone.steps.secrets.CloudConfig;
import dev.kubeone.steps.secrets.CloudCredentials;
import dev.kubeone.steps.secrets.Secrets;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The user-supplied values for a cloud provider's controllers. Planning does not use them, so plans contain no secrets
 * or digests of secrets.
 *
 * @param credentials values by the names that the provider's tools use
 * @param texts the other inputs
 * @param addons the secrets for the user's addons, if their templates read any
 */
record CloudValues(
        Map<String, String> credentials,
        Map<CloudInput, Secret> texts,
        Secrets secrets,
        Optional<AddonSecrets> addons) {
    static final CloudValues NONE = new CloudValues(Map.of(), Map.of(), Secrets.WITHOUT_KEY, Optional.empty());

    /** Resolves all values that the manifest makes available to the cluster. */
    static CloudValues opened(KubeOneCluster manifest, FileBundle files, Secrets secrets) {
        var provider = manifest.cloudProvider();
        var references = CloudCredentials.references(manifest, files);
        var credentials = CloudCredentials.values(references.getOrDefault(CloudCredentials.CREDENTIALS, ""), secrets);
        var texts = new EnumMap<CloudInput, Secret>(CloudInput.class);
        if (provider.secretProviderClassName().isEmpty()) {
            texts.put(CloudInput.cloudConfig, CloudConfig.of(secrets.resolve(provider.cloudConfig()), credentials));
            texts.put(CloudInput.csiConfig, CloudConfig.of(secrets.resolve(provider.csiConfig()), credentials));
        }
        var addons = AddonDirectory.readsCloud(files)
                ? Optional.of(AddonSecrets.opened(manifest, files, secrets, credentials))
                : Optional.<AddonSecrets>empty();
        return new CloudValues(credentials, texts, secrets, addons);
    }

    /** Returns what the user's addons see of these values: placeholders during planning. */
    CloudData ofAddons(KubeOneCluster manifest) {
        return addons.map(opened -> opened.with(text(CloudInput.cloudConfig), text(CloudInput.csiConfig)))
                .orElseGet(() -> CloudData.hidden(manifest, "sealed"));
    }

    /** Returns the template variables of a component. */
    Map<String, Object> of(Component component) {
        var known = new TreeMap<String, Object>();
        if (component.reads().contains(CloudInput.credentials)) {
            known.put("Credentials", credentials);
        }
        if (component.reads().contains(CloudInput.csiConfig)) {
            known.put("CSIConfig", text(CloudInput.csiConfig));
        }
        return known;
    }

    /** Returns a keyed digest of the values that the component reads; "" during planning. */
    String code(Component component) {
        return secrets.code(new Secret(component.reads().stream()
                .map(input -> input == CloudInput.credentials ? new TreeMap<>(credentials).toString() : text(input))
                .collect(Collectors.joining("\n"))));
    }

    /** Returns the values to redact. */
    List<Secret> hidden() {
        return Stream.concat(
                        credentials.entrySet().stream()
                                .filter(value -> SecretHeuristics.shown(value.getKey(), value.getValue()))
                                .map(value -> new Secret(value.getValue())),
                        Stream.concat(texts.values().stream(), addons.stream().flatMap(AddonSecrets::hidden)))
                .toList();
    }

    private String text(CloudInput input) {
        return texts.getOrDefault(input, new Secret("")).reveal();
    }

    /** Omits the values. */
    @Override
    public String toString() {
        return credentials.keySet().toString();
    }
}
