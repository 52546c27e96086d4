package dev.kubeone.activities.kubernetes.machines;

import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The two APIs that define MachineDeployments. A cluster may serve both, one or neither. */
enum MachineApi {
    MACHINE_CONTROLLER(MachineProvisioner.MACHINE_CONTROLLER, "cluster.k8s.io", "v1alpha1"),
    CLUSTER_API(MachineProvisioner.CLUSTER_API, "cluster.x-k8s.io", "v1beta2");

    /** The request that started the last rollout. */
    private static final String REQUEST = "kubeone.io/rolled-out-by";

    private final MachineProvisioner maker;
    private final String group;
    private final String version;

    MachineApi(MachineProvisioner maker, String group, String version) {
        this.maker = maker;
        this.group = group;
        this.version = version;
    }

    private ResourceDefinitionContext kind(String kind, String plural) {
        return new ResourceDefinitionContext.Builder()
                .withGroup(group)
                .withVersion(version)
                .withKind(kind)
                .withPlural(plural)
                .withNamespaced(true)
                .build();
    }

    MachineProvisioner maker() {
        return maker;
    }

    ResourceDefinitionContext deployments() {
        return kind("MachineDeployment", "machinedeployments");
    }

    private ResourceDefinitionContext machines() {
        return kind("Machine", "machines");
    }

    /** Returns an empty list if the cluster does not serve the kind. */
    List<GenericKubernetesResource> deployments(KubernetesClient client) {
        var all = client.genericKubernetesResources(deployments());
        return known(() -> this == MACHINE_CONTROLLER
                ? all.inNamespace(ApiNames.SYSTEM).list().getItems()
                // Cluster API may also manage machines of other clusters, which are ignored.
                : all.inAnyNamespace()
                        .withLabel(MachineDeployment.OWNER_LABEL, MachineDeployment.OWNER)
                        .list()
                        .getItems());
    }

    List<GenericKubernetesResource> machines(KubernetesClient client, String namespace) {
        return known(() -> client.genericKubernetesResources(machines())
                .inNamespace(namespace)
                .list()
                .getItems());
    }

    Resource<GenericKubernetesResource> machine(KubernetesClient client, String namespace, String name) {
        return client.genericKubernetesResources(machines())
                .inNamespace(namespace)
                .withName(name);
    }

    /** Finds a MachineDeployment by name in either API. */
    static Optional<Found> find(KubernetesClient client, String name) {
        return Stream.of(values())
                .flatMap(api -> api.deployments(client).stream()
                        .filter(each -> each.getMetadata().getName().equals(name))
                        .map(each -> new Found(
                                api,
                                client.genericKubernetesResources(api.deployments())
                                        .inNamespace(each.getMetadata().getNamespace())
                                        .withName(name))))
                .findFirst();
    }

    /** An existing MachineDeployment and its API. */
    record Found(MachineApi api, Resource<GenericKubernetesResource> deployment) {
        /** One patch starts the rollout and records the request, so that a retry can recognize it. */
        void rollOut(String request) {
            var annotations = deployment.require().getMetadata().getAnnotations();
            if (annotations == null || !request.equals(annotations.get(REQUEST))) {
                var patch = "{\"metadata\": {\"annotations\": {\"%s\": \"%s\"}}, \"spec\": %s}";
                deployment.patch(
                        PatchContext.of(PatchType.JSON_MERGE), patch.formatted(REQUEST, request, api.replacingAll()));
            }
        }
    }

    /** Returns the patch that sets the kubelet version. Only Cluster API requires a leading v. */
    String settingKubelet(String version) {
        var field = this == MACHINE_CONTROLLER
                ? "\"versions\": {\"kubelet\": \"" + version + "\"}"
                : "\"version\": \"v" + version + "\"";
        return "{\"spec\": {\"template\": {\"spec\": {" + field + "}}}}";
    }

    /** Returns the spec that triggers the replacement of all machines. */
    String replacingAll() {
        return this == MACHINE_CONTROLLER
                // Any change to the template triggers a rollout.
                ? "{\"template\": {\"spec\": {\"metadata\": {\"annotations\": {\"kubeone.io/rolled-out-at\": \""
                        + Instant.now() + "\"}}}}}"
                : "{\"rollout\": {\"after\": \"" + Instant.now() + "\"}}";
    }

    private static List<GenericKubernetesResource> known(Supplier<List<GenericKubernetesResource>> list) {
        try {
            return list.get();
        } catch (KubernetesClientException e) {
            if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }
}
