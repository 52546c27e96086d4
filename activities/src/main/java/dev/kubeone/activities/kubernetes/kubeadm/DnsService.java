package dev.kubeone.activities.kubernetes.kubeadm;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import dev.kubeone.activities.kubernetes.api.ApiNames;
import dev.kubeone.model.network.IpAddress;
import dev.kubeone.model.plan.Difference;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Checks the cluster DNS Service, whose address kubelets write into each pod at startup. kubeadm assigns it the tenth
 * address of the service network; the API has the first.
 */
final class DnsService {
    private static final String NAME = "kube-dns";
    private static final BigInteger BEHIND_THE_API = BigInteger.valueOf(9);
    private static final Map<String, String> PODS = Map.of("k8s-app", NAME);
    private static final List<String> PORTS = List.of("53/TCP", "53/UDP");

    private DnsService() {}

    static List<Difference> differences(KubernetesClient client) {
        var service =
                client.services().inNamespace(ApiNames.SYSTEM).withName(NAME).get();
        if (service == null) {
            return List.of(Difference.missing(NAME));
        }
        // A different selector indicates user-managed DNS, which kubeadm's Service would break.
        if (!PODS.equals(service.getSpec().getSelector())) {
            return List.of();
        }
        var differences = new ArrayList<Difference>();
        var is = service.getSpec().getClusterIP();
        configuredAddress(client)
                .filter(should -> !IpAddress.parse(should).equals(IpAddress.parse(is)))
                .ifPresent(should -> differences.add(Difference.of(NAME + ".clusterIP", is, should)));
        var ports = ports(service);
        if (!ports.containsAll(PORTS)) {
            differences.add(Difference.of(NAME + ".ports", String.join(", ", ports), String.join(", ", PORTS)));
        }
        return differences;
    }

    private static Set<String> ports(Service service) {
        var ports = new TreeSet<String>();
        service.getSpec().getPorts().forEach(port -> ports.add(port.getPort() + "/" + port.getProtocol()));
        return ports;
    }

    /**
     * Returns the DNS address in the kubelet configuration if it is kubeadm's default. Any other address is
     * user-managed.
     */
    private static Optional<String> configuredAddress(KubernetesClient client) {
        var api = client.services()
                .inNamespace("default")
                .withName("kubernetes")
                .require()
                .getSpec()
                .getClusterIP();
        var tenth = IpAddress.parse(api)
                .map(first -> new IpAddress(first.bits(), first.value().add(BEHIND_THE_API)));
        var kubelets = client.configMaps()
                .inNamespace(ApiNames.SYSTEM)
                .withName("kubelet-config")
                .get();
        if (kubelets == null) {
            return Optional.empty();
        }
        return client
                .getKubernetesSerialization()
                .unmarshal(kubelets.getData().getOrDefault("kubelet", "{}"), KubeletDns.class)
                .clusterDNS()
                .stream()
                .filter(each -> IpAddress.parse(each).equals(tenth))
                .findFirst();
    }

    /** The relevant part of a KubeletConfiguration. */
    @JsonIgnoreProperties(ignoreUnknown = true)
    record KubeletDns(List<String> clusterDNS) {
        KubeletDns {
            clusterDNS = clusterDNS == null ? List.of() : List.copyOf(clusterDNS);
        }
    }
}
