package dev.kubeone.activities.kubernetes.objects;

import com.fasterxml.jackson.databind.JsonNode;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prepares an addon object that the original KubeOne applied for its first apply as a member of a set. */
record KubeOneObjects(KubernetesClient client) {
    /** The kinds that are searched for obsolete objects, in addition to those that an addon still has. */
    static final Set<String> USUAL_KINDS = Set.of(
            "ConfigMap",
            "Secret",
            "Service",
            "ServiceAccount",
            "DaemonSet.apps",
            "Deployment.apps",
            "StatefulSet.apps",
            "CronJob.batch",
            "PodDisruptionBudget.policy",
            "ClusterRole.rbac.authorization.k8s.io",
            "ClusterRoleBinding.rbac.authorization.k8s.io",
            "Role.rbac.authorization.k8s.io",
            "RoleBinding.rbac.authorization.k8s.io",
            "MutatingWebhookConfiguration.admissionregistration.k8s.io",
            "ValidatingWebhookConfiguration.admissionregistration.k8s.io");

    private static final String KUBECTL = "kubectl-client-side-apply";
    private static final String APPLY = "Apply";

    /** Kinds that have an immutable selector and no data. */
    private static final Set<String> RECREATED = Set.of("Deployment.apps", "DaemonSet.apps");

    /** Does nothing for other objects, or after the first apply. */
    void takeOver(HasMetadata live, HasMetadata wanted) {
        if (mustRecreate(live, wanted)) {
            AnyName.resource(client, live).delete();
        } else if (belongsToKubectl(live)) {
            takeOverFields(live);
        }
    }

    boolean mustRecreate(HasMetadata live, HasMetadata wanted) {
        return isUntouched(live)
                && RECREATED.contains(ApplySet.kind(live))
                && !selector(live).equals(selector(wanted));
    }

    private JsonNode selector(HasMetadata workload) {
        return client.getKubernetesSerialization()
                .convertValue(workload, JsonNode.class)
                .at("/spec/selector");
    }

    /** KubeOne applies with kubectl, and from 1.15 on the server, with the same field manager as ours. */
    static boolean isUntouched(HasMetadata live) {
        return ApplySet.isKubeOnes(live)
                && live.getMetadata().getManagedFields().stream()
                        .anyMatch(entry -> isKubectls(entry) || isApplied(entry));
    }

    static boolean belongsToKubectl(HasMetadata live) {
        return isUntouched(live)
                && live.getMetadata().getManagedFields().stream().noneMatch(KubeOneObjects::isApplied);
    }

    private static boolean isApplied(ManagedFieldsEntry entry) {
        return ApiNames.MANAGER.equals(entry.getManager()) && APPLY.equals(entry.getOperation());
    }

    /**
     * Server-side apply removes only the fields that its manager owns. Without this, a workload would have the
     * containers and volumes of both versions.
     */
    private void takeOverFields(HasMetadata live) {
        var entries = live.getMetadata().getManagedFields().stream()
                .map(KubeOneObjects::renamed)
                .toList();
        // The resource version makes the patch fail if the list has changed since it was read.
        var patch = List.of(
                replace("/metadata/managedFields", entries),
                replace("/metadata/resourceVersion", live.getMetadata().getResourceVersion()));
        AnyName.resource(client, live)
                .patch(
                        PatchContext.of(PatchType.JSON),
                        client.getKubernetesSerialization().asJson(patch));
    }

    private static boolean isKubectls(ManagedFieldsEntry entry) {
        return KUBECTL.equals(entry.getManager()) && entry.getSubresource() == null;
    }

    private static ManagedFieldsEntry renamed(ManagedFieldsEntry entry) {
        return isKubectls(entry)
                ? new ManagedFieldsEntryBuilder(entry)
                        .withManager(ApiNames.MANAGER)
                        .withOperation(APPLY)
                        .build()
                : entry;
    }

    private static Map<String, Object> replace(String path, Object value) {
        return Map.of("op", "replace", "path", path, "value", value);
    }
}
