package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.activities.kubernetes.api.ParallelQueries;
import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.addons.objects.DefaultClasses;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;

/** Applies and compares objects of any kind. */
public record Fabric8Objects(ApiCalls api) implements ClusterObjects {
    @Override
    public int apply(List<KubeObject> objects) {
        return api.call(
                "apply manifests",
                client -> new ObjectApply(client).all(typed(client, objects)).changed());
    }

    @Override
    public List<Difference> differences(List<KubeObject> objects) {
        return api.call(
                "compare objects with their manifests",
                client -> ParallelQueries.map(
                                typed(client, objects),
                                object -> new ObjectComparison(client, object, ListedObjects.NONE).differences())
                        .stream()
                        .flatMap(List::stream)
                        .toList());
    }

    @Override
    public List<DefaultClass> defaultStorageClasses() {
        return api.call(
                "list storage classes",
                client -> client.storage().v1().storageClasses().list().getItems().stream()
                        .filter(each ->
                                DefaultClasses.isDefault(each.getMetadata().getAnnotations()))
                        .map(each -> new DefaultClass(each.getMetadata().getName(), ApplySet.isMember(each)))
                        .toList());
    }

    @Override
    public List<JsonNode> networkPolicies() {
        return api.call(
                "list network policies",
                client -> Pages.of(client.network().v1().networkPolicies().inAnyNamespace())
                        .map(each -> client.getKubernetesSerialization().convertValue(each, JsonNode.class))
                        .toList());
    }

    /** Parses the objects and sorts dependencies first. */
    public static List<HasMetadata> typed(KubernetesClient client, List<KubeObject> objects) {
        return objects.stream()
                .map(object -> (HasMetadata) client.getKubernetesSerialization().unmarshal(object.json()))
                .sorted(Comparator.comparingInt(Fabric8Objects::order))
                .toList();
    }

    /** Returns whether the server serves the object's kind. Some kinds are registered by workloads in the cluster. */
    public static boolean isServed(KubernetesClient client, HasMetadata object) {
        return !(object instanceof GenericKubernetesResource)
                || client.supports(object.getApiVersion(), object.getKind());
    }

    /**
     * Webhooks and APIServices are last, because a webhook without a running backend would reject the other objects.
     */
    public static int order(HasMetadata object) {
        return switch (object.getKind()) {
            case "Namespace", "CustomResourceDefinition" -> 0;
            case "ServiceAccount", "ConfigMap", "Secret", "Role", "ClusterRole", "PriorityClass", "StorageClass" -> 1;
            case "RoleBinding", "ClusterRoleBinding" -> 2;
            case "APIService", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> 4;
            default -> 3;
        };
    }
}
