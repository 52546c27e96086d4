package dev.kubeone.steps.secrets;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.catalog.objects.Manifests;
import dev.kubeone.model.components.WantedComponents;
import dev.kubeone.model.failure.Failure;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.model.failure.OperatorException;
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
 * What a provider's own controllers need to know, as secrets of kube-system: opened in the worker when they are written
 * or compared, and in no plan, fact or message but sealed.
 */
public final class CloudCredentials {
    /** Its name in the record of what was applied. */
    public static final String ADDON = "cloud-credentials";

    /** Inputs of a step, and names of what is in a request. */
    public static final String CREDENTIALS = "CREDENTIALS";

    public static final String CLOUD_CONFIG = "CLOUD_CONFIG";
    private static final String NAMESPACE = "kube-system";

    private static final JsonMapper JSON = JsonMapper.builder().build();

    private CloudCredentials() {}

    /**
     * References by the names of a step's inputs; empty where the manifest lets nobody use them. Only those that the
     * cluster needs leave the operator's machine for it.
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

    /** The secrets as objects. */
    public static List<KubeObject> objects(Map<String, String> references, Secrets secrets) {
        var objects = new ArrayList<KubeObject>();
        if (references.containsKey(CREDENTIALS)) {
            objects.add(object("kubeone-ccm-credentials", values(references.get(CREDENTIALS), secrets)));
        }
        if (references.containsKey(CLOUD_CONFIG)) {
            var config = CloudConfig.of(
                    secrets.resolve(references.get(CLOUD_CONFIG)),
                    values(references.getOrDefault(CREDENTIALS, ""), secrets));
            objects.add(object("cloud-config", Map.of("cloud-config", config.reveal())));
        }
        return List.copyOf(objects);
    }

    /** An exception of the API may quote what it was sent. */
    public static OperatorException withoutValues(OperatorException e) {
        var failure = e.failure();
        return new OperatorException(new Failure(
                failure.kind(),
                "write the cloud provider credentials",
                failure.where(),
                "the API server did not accept the Secrets in kube-system",
                "check that it is available and that its admission plugins allow writing Secrets, then retry"));
    }

    /** The credentials behind a reference, by name; none behind "". */
    public static Map<String, String> values(String reference, Secrets secrets) {
        if (reference.isEmpty()) {
            return Map.of();
        }
        try {
            return JSON.readValue(secrets.resolve(reference).reveal(), new TypeReference<TreeMap<String, String>>() {});
        } catch (JsonProcessingException unreadable) {
            // Its message would quote the text.
            throw new OperatorException(
                    FailureKind.CREDENTIALS,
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

    /** How the cluster's secrets differ, without saying in what. */
    public static List<Difference> without(List<Difference> differences) {
        return differences.isEmpty()
                ? List.of()
                : List.of(Difference.because("the secrets in " + NAMESPACE + " differ from the supplied credentials"));
    }
}
