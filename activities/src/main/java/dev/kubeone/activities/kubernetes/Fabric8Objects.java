package dev.kubeone.activities.kubernetes;

import dev.kubeone.catalog.objects.KubeObject;
import dev.kubeone.model.plan.Difference;
import dev.kubeone.steps.kubernetes.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.List;

/** Objects of any kind in a real cluster. */
record Fabric8Objects(ApiCalls api) implements ClusterObjects {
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

    /** What others build on goes first. */
    static List<HasMetadata> typed(KubernetesClient client, List<KubeObject> objects) {
        return objects.stream()
                .map(object -> (HasMetadata) client.getKubernetesSerialization().unmarshal(object.json()))
                .sorted(Comparator.comparingInt(Fabric8Objects::order))
                .toList();
    }

    /** Whether the server knows its kind: some are defined by programs that run in the cluster. */
    static boolean isServed(KubernetesClient client, HasMetadata object) {
        return !(object instanceof GenericKubernetesResource)
                || client.supports(object.getApiVersion(), object.getKind());
    }

    /** What nothing else needs is last: a webhook that nobody serves yet would refuse the others. */
    static int order(HasMetadata object) {
        return switch (object.getKind()) {
            case "Namespace", "CustomResourceDefinition" -> 0;
            case "ServiceAccount", "ConfigMap", "Secret", "Role", "ClusterRole", "PriorityClass", "StorageClass" -> 1;
            case "RoleBinding", "ClusterRoleBinding" -> 2;
            case "APIService", "MutatingWebhookConfiguration", "ValidatingWebhookConfiguration" -> 4;
            default -> 3;
        };
    }
}
