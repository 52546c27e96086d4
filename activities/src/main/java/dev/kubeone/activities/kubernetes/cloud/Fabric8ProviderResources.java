package dev.kubeone.activities.kubernetes.cloud;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.activities.kubernetes.api.Pages;
import dev.kubeone.model.facts.ProviderResource;
import dev.kubeone.model.facts.ProviderResource.Kind;
import dev.kubeone.steps.kubernetes.ProviderResources;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;

/** Implements {@link ProviderResources} with the Fabric8 client. */
public record Fabric8ProviderResources(ApiCalls api) implements ProviderResources {

    @Override
    public List<ProviderResource> list(Kind kind) {
        var found = kind == Kind.VOLUME
                ? api.call("list volumes", client -> new ProvisionedVolumes(client).list())
                : api.call("list load balancers", Fabric8ProviderResources::loadBalancers);
        return found.stream()
                .sorted(Comparator.comparing(ProviderResource::name).thenComparing(ProviderResource::volume))
                .toList();
    }

    @Override
    public void block(Kind kind, Duration lifetime) {
        api.run("block new volumes or load balancers", client -> new CreationBlock(client, kind).create(lifetime));
    }

    @Override
    public boolean blocked(Kind kind) {
        return api.call("check the admission policy", client -> new CreationBlock(client, kind).enforced());
    }

    @Override
    public boolean unblock() {
        return api.call(
                "allow new volumes and load balancers",
                client -> Arrays.stream(Kind.values())
                        .map(kind -> new CreationBlock(client, kind).delete())
                        .reduce(false, Boolean::logicalOr));
    }

    @Override
    public String delete(ProviderResource resource) {
        var parts = resource.name().split("/", 2);
        return api.call(
                "delete " + resource.text(),
                client -> resource.kind() == Kind.VOLUME
                        ? new ProvisionedVolumes(client).delete(parts[0], parts[1], resource.volume())
                        : deleteService(client, parts[0], parts[1]));
    }

    private static List<ProviderResource> loadBalancers(KubernetesClient client) {
        return Pages.of(client.services().inAnyNamespace())
                .filter(Fabric8ProviderResources::isLoadBalancer)
                .map(Service::getMetadata)
                .map(meta -> new ProviderResource(Kind.LOAD_BALANCER, meta.getNamespace() + "/" + meta.getName(), ""))
                .toList();
    }

    private static boolean isLoadBalancer(Service service) {
        return "LoadBalancer".equals(service.getSpec().getType());
    }

    /** The cloud controller removes its finalizer after the provider has deleted the load balancer. */
    private static String deleteService(KubernetesClient client, String namespace, String name) {
        var service = client.services().inNamespace(namespace).withName(name).get();
        if (service == null || !isLoadBalancer(service)) {
            return "is being deleted";
        }
        if (!service.isMarkedForDeletion()) {
            client.resource(service).delete();
        }
        return ProvisionedVolumes.finalizers(service);
    }
}
