package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.plan.Difference;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the kube-system Secrets for the cloud provider's controllers. The worker resolves the values only to write or
 * compare them; they never appear unsealed in plans, facts or messages.
 */
public final class CloudCredentials {
    /** The key in the applied record. */
    public static final String ADDON = "cloud-credentials";

    /** Used as step input names and as keys in a request. */
    public static final String CREDENTIALS = "CREDENTIALS";

    public static final String CLOUD_CONFIG = "CLOUD_CONFIG";
    private static final String NAMESPACE = "kube-system";

    private CloudCredentials() {}

    /**
     * Returns secret references by step input name, or none if the manifest does not use them. Only credentials that
     * the cluster needs are sent from the user's machine.
     */
    public static Map<String, String> references(KubeOneCluster manifest, FileBundle files) {
        var references = new TreeMap<String, String>();
        var provider = manifest.cloudProvider();
        if (!WantedComponents.useCredentials(manifest)
                || !provider.secretProviderClassName().isEmpty()) {
            return references;
        }
        Optional.ofNullable(files)
                .map(bundle -> bundle.credentials().get(FileBundle.CLOUD_CONTROLLER))
                .ifPresent(reference -> references.put(CREDENTIALS, reference));
        if (!provider.cloudConfig().isEmpty()) {
            references.put(CLOUD_CONFIG, provider.cloudConfig());
        }
        return references;
    }

    /** Returns the Secrets with their values resolved. */
    public static List<KubeObject> objects(Map<String, String> references, Secrets secrets) {
        var objects = new ArrayList<KubeObject>();
        if (references.containsKey(CREDENTIALS)) {
            objects.add(object("kubeone-ccm-credentials", withAliases(values(references.get(CREDENTIALS), secrets))));
        }
        if (references.containsKey(CLOUD_CONFIG)) {
            var config = CloudConfig.of(
                    secrets.resolve(references.get(CLOUD_CONFIG)),
                    values(references.getOrDefault(CREDENTIALS, ""), secrets));
            objects.add(object("cloud-config", Map.of("cloud-config", config.reveal())));
        }
        return List.copyOf(objects);
    }

    /** Adds the keys that copies of KubeOne's addons read. */
    private static Map<String, String> withAliases(Map<String, String> values) {
        var all = new TreeMap<>(values);
        Map.of(
                        "DIGITALOCEAN_TOKEN",
                        "DO_TOKEN",
                        "HCLOUD_TOKEN",
                        "HZ_TOKEN",
                        "GOOGLE_CREDENTIALS",
                        "GOOGLE_SERVICE_ACCOUNT")
                .forEach((name, alias) ->
                        Optional.ofNullable(values.get(name)).ifPresent(value -> all.put(alias, value)));
        return all;
    }

    /** API errors may quote the request. */
    public static OperatorException withoutValues(OperatorException e) {
        var failure = e.failure();
        return failure.kind()
                .error(
                        "write the cloud provider credentials",
                        failure.where(),
                        "the API server did not accept the Secrets in kube-system",
                        "check that it is available and that its admission plugins allow writing Secrets, then retry");
    }

    /** Resolves a reference to credentials by name. An empty reference yields none. */
    public static Map<String, String> values(String reference, Secrets secrets) {
        if (reference.isEmpty()) {
            return Map.of();
        }
        try {
            return Json.MAPPER.readValue(
                    secrets.resolve(reference).reveal(), new TypeReference<TreeMap<String, String>>() {});
        } catch (JsonProcessingException unreadable) {
            // The exception message would quote the secret.
            throw FailureKind.CREDENTIALS.error(
                    "read the cloud provider credentials",
                    "",
                    "the sealed value has an unexpected format",
                    "start the run again with a client of this version");
        }
    }

    static KubeObject object(String name, Map<String, String> values) {
        var data = new TreeMap<String, String>();
        values.forEach((key, value) ->
                data.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        return Manifests.object(new TreeMap<>(Map.of(
                "apiVersion",
                "v1",
                "kind",
                "Secret",
                "metadata",
                Map.of("name", name, "namespace", NAMESPACE),
                "type",
                "Opaque",
                "data",
                data)));
    }

    /** Reports that the Secrets differ without revealing any values. */
    public static List<Difference> without(List<Difference> differences) {
        return differences.isEmpty()
                ? List.of()
                : List.of(Difference.because("the secrets in " + NAMESPACE + " differ from the supplied credentials"));
    }
}
