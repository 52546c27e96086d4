package dev.kubeone.activities.kubernetes.workloads;

import dev.kubeone.activities.kubernetes.api.ApiCalls;
import dev.kubeone.model.failure.FailureKind;
import dev.kubeone.steps.kubernetes.ServiceQueries;
import dev.kubeone.steps.kubernetes.ServiceUrl;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Implements {@link ServiceQueries} with the Fabric8 client. */
public record Fabric8Services(ApiCalls api) implements ServiceQueries {
    @Override
    public int status(ServiceUrl service) {
        return api.call("query service " + service.key(), client -> new ServiceProxyClient(client).status(service));
    }

    @Override
    public String address(String namespace, String service) {
        return api.call("look up service " + service, client -> {
            var found =
                    client.services().inNamespace(namespace).withName(service).get();
            if (found == null) {
                throw FailureKind.KUBERNETES_API.error(
                        "look up service " + service,
                        "",
                        "service " + namespace + "/" + service + " does not exist",
                        "check the cluster's addons");
            }
            return found.getSpec().getClusterIP();
        });
    }

    @Override
    public List<String> podsElsewhere(String namespace, String service, String node) {
        return api.call("look up pods behind service " + service, client -> {
            var slices = client.discovery()
                    .v1()
                    .endpointSlices()
                    .inNamespace(namespace)
                    .withLabel("kubernetes.io/service-name", service)
                    .list();
            var addresses = new TreeMap<String, String>();
            slices.getItems().stream()
                    .flatMap(slice -> Stream.ofNullable(slice.getEndpoints()))
                    .flatMap(List::stream)
                    .filter(pod ->
                            pod.getNodeName() != null && !pod.getNodeName().equals(node))
                    .filter(pod -> pod.getConditions() != null
                            && Boolean.TRUE.equals(pod.getConditions().getReady()))
                    .forEach(pod ->
                            addresses.put(pod.getNodeName(), pod.getAddresses().get(0)));
            return addresses.entrySet().stream()
                    .map(pod -> pod.getKey() + "=" + pod.getValue())
                    .toList();
        });
    }
}
