package dev.kubeone.steps.endpoint;

import static dev.kubeone.steps.endpoint.EndpointCheck.ENDPOINT;

import dev.kubeone.model.plan.Blocker;
import dev.kubeone.steps.plan.ClusterView;
import dev.kubeone.steps.plan.Guard;
import dev.kubeone.steps.plan.HostView;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks that all hosts resolve the API endpoint to the same address and not to loopback. Some OS images add names to
 * /etc/hosts.
 */
public final class EndpointAddress implements Guard {
    @Override
    public List<Blocker> blockers(ClusterView view) {
        var endpoint = view.manifest().apiEndpoint().host();
        var unknown = view.servingHosts().stream()
                .filter(host -> ENDPOINT.of(host).addresses().contains(""))
                .map(host -> blocker(
                        host.name(),
                        "the host cannot resolve the API endpoint " + endpoint,
                        "add a DNS record for it, or an entry in /etc/hosts on every host"));
        var own = view.servingHosts().stream()
                .filter(host -> !(host.controlPlane() && view.controlPlanes().size() == 1))
                .filter(host -> addresses(host).matches("(.* )?(127[.]|::1( |$)).*"))
                .map(host -> blocker(
                        host.name(),
                        "the API endpoint " + endpoint + " resolves to " + addresses(host)
                                + ", which is the host itself",
                        "fix its entry in /etc/hosts on the host"));
        return Stream.concat(unknown, own).toList();
    }

    @Override
    public List<String> warnings(ClusterView view) {
        var hosts = view.servingHosts().stream()
                .filter(host -> !addresses(host).isEmpty())
                .collect(Collectors.groupingBy(
                        EndpointAddress::addresses,
                        TreeMap::new,
                        Collectors.mapping(HostView::name, Collectors.joining(", "))));
        return hosts.size() < 2
                ? List.of()
                : List.of("the API endpoint " + view.manifest().apiEndpoint().host()
                        + " resolves to different addresses: "
                        + hosts.entrySet().stream()
                                .map(entry -> entry.getKey() + " on " + entry.getValue())
                                .collect(Collectors.joining("; ")));
    }

    private static String addresses(HostView host) {
        return ENDPOINT.of(host).addresses().stream().sorted().collect(Collectors.joining(" "));
    }
}
