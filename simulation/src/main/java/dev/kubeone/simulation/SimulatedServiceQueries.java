package dev.kubeone.simulation;

import dev.kubeone.steps.kubernetes.ServiceQueries;
import dev.kubeone.steps.kubernetes.ServiceUrl;
import java.util.List;

/** The Services of a simulated cluster, all of which respond. */
record SimulatedServiceQueries(SimulatedApiStore store) implements ServiceQueries {
    private static final int OK = 200;

    @Override
    public int status(ServiceUrl service) {
        var fault = store.world().clusterFaults().failing().get("service " + service.key());
        return fault == null ? OK : fault.exitCode();
    }

    /** Only the API and DNS have addresses: the first and the tenth of the subnet, as with kubeadm. */
    @Override
    public String address(String namespace, String service) {
        var cluster = store.cluster();
        var subnet = cluster.first(cluster.members()).membership().config().serviceSubnet();
        var network = subnet.substring(0, subnet.lastIndexOf('.') + 1);
        return switch (namespace + "/" + service) {
            case "default/kubernetes" -> network + "1";
            case "kube-system/kube-dns" -> network + "10";
            default ->
                throw SimulatedApiStore.refused(
                        "look up service " + service, "there is no service " + namespace + "/" + service);
        };
    }

    /** One pod, on the first control plane. */
    @Override
    public List<String> podsElsewhere(String namespace, String service, String node) {
        var cluster = store.cluster();
        var first = cluster.first(cluster.members()).node();
        return first.equals(node) ? List.of() : List.of(first + "=10.244.0.2");
    }
}
