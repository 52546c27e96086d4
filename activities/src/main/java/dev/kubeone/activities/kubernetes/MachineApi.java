package dev.kubeone.activities.kubernetes;

import dev.kubeone.steps.kubernetes.machines.MachineDeployment;
import dev.kubeone.steps.kubernetes.machines.MachineProvisioner;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The two APIs that have MachineDeployments. A cluster may know both, one, or none. */
enum MachineApi {
    MACHINE_CONTROLLER(MachineProvisioner.MACHINE_CONTROLLER, "cluster.k8s.io", "v1alpha1"),
    CLUSTER_API(MachineProvisioner.CLUSTER_API, "cluster.x-k8s.io", "v1beta2");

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

    /** Their kind, for the client. */
    ResourceDefinitionContext deployments() {
        return kind("MachineDeployment", "machinedeployments");
    }

    private ResourceDefinitionContext machines() {
        return kind("Machine", "machines");
    }

    /** None where the cluster does not know the kind. */
    List<GenericKubernetesResource> deployments(KubernetesClient client) {
        var all = client.genericKubernetesResources(deployments());
        return known(() -> this == MACHINE_CONTROLLER
                ? all.inNamespace(Fabric8ClusterApi.SYSTEM).list().getItems()
                // A cluster with Cluster API may make the machines of others too, which are nobody's here.
                : all.inAnyNamespace()
                        .withLabel(MachineDeployment.OWNER_LABEL, MachineDeployment.OWNER)
                        .list()
                        .getItems());
    }

    /** All machines of a namespace. */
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

    /** The MachineDeployment of that name, of whichever API. */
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

    /** A MachineDeployment that is there. */
    record Found(MachineApi api, Resource<GenericKubernetesResource> deployment) {}

    /** The change with which every machine is replaced by one like it. */
    String replacingAll() {
        return this == MACHINE_CONTROLLER
                // A template that differs, in whatever, is another one.
                ? "{\"spec\": {\"template\": {\"spec\": {\"metadata\": {\"annotations\": {\"kubeone.io/rolled-out-at\": \""
                        + Instant.now() + "\"}}}}}}"
                : "{\"spec\": {\"rollout\": {\"after\": \"" + Instant.now() + "\"}}}";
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
