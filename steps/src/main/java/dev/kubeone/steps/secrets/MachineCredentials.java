package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.content.UserContent;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.json.Json;
import dev.kubeone.model.manifest.ContainerdRegistry;
import dev.kubeone.model.manifest.KubeOneCluster;
import dev.kubeone.model.messages.FileBundle;
import dev.kubeone.model.secret.FreeValue.Place;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Builds the kube-system Secrets with machine-controller's provider credentials and the machines' registry credentials.
 * Plans contain only references.
 */
public final class MachineCredentials {
    /** The key in the applied record. */
    public static final String ADDON = "machine-credentials";

    private MachineCredentials() {}

    /** Returns a reference to the provider credentials for machine-controller, or empty if it is not deployed. */
    public static Optional<String> ofProvider(KubeOneCluster manifest, FileBundle files) {
        return Optional.ofNullable(files.credentials().get(FileBundle.MACHINE_CONTROLLER))
                .filter(reference -> makesMachines(manifest));
    }

    /** Returns the registry credentials as JSON with secret references. */
    public static Optional<String> ofRegistries(KubeOneCluster manifest) {
        var all = new TreeMap<String, Object>();
        manifest.containerRuntime().containerd().registries().forEach((name, registry) -> {
            if (registry.auth() != null) {
                all.put(name, fields(registry.auth()));
            }
        });
        return all.isEmpty() || !makesMachines(manifest) ? Optional.empty() : Optional.of(UserContent.json(all));
    }

    /** Uses containerd's field names. */
    private static Map<String, String> fields(ContainerdRegistry.Auth auth) {
        var fields = new TreeMap<>(Map.of(
                "username", auth.username(),
                "password", auth.password(),
                "auth", auth.auth(),
                "identitytoken", auth.identityToken()));
        fields.values().removeIf(String::isEmpty);
        return fields;
    }

    private static boolean makesMachines(KubeOneCluster manifest) {
        var controller = manifest.machineController();
        return controller != null && Boolean.TRUE.equals(controller.deploy());
    }

    /** Returns the Secrets with their values resolved. */
    public static List<KubeObject> objects(Optional<String> provider, Optional<String> registries, Secrets secrets) {
        var objects = new ArrayList<KubeObject>();
        provider.ifPresent(reference -> objects.add(CloudCredentials.object(
                "kubeone-machine-controller-credentials",
                texts(secrets.resolve(reference).reveal()))));
        registries.ifPresent(json -> objects.add(CloudCredentials.object(
                "kubeone-registry-credentials", texts(SecretsInValues.opened(json, Place.SECRET, secrets)))));
        return List.copyOf(objects);
    }

    /** Non-string values remain JSON. */
    private static Map<String, String> texts(String json) {
        try {
            var texts = new TreeMap<String, String>();
            Json.MAPPER
                    .readValue(json, new TypeReference<TreeMap<String, JsonNode>>() {})
                    .forEach((name, value) -> texts.put(name, value.isTextual() ? value.asText() : value.toString()));
            return texts;
        } catch (JsonProcessingException unreadable) {
            // The exception message would quote the secret.
            throw FailureKind.CREDENTIALS.error(
                    "read the machine-controller credentials",
                    "",
                    "the sealed value has an unexpected format",
                    "start the run again with a client of this version");
        }
    }
}
