package dev.kubeone.model.facts;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What came of trying the connections between hosts that a cluster needs.
 *
 * @param byHost by the display name of the host that is not reached: facts of the firewall check
 */
public record ClosedPorts(Map<String, List<CheckFact>> byHost) {
    public static final ClosedPorts NONE = new ClosedPorts(Map.of());

    public ClosedPorts {
        byHost = new TreeMap<>(byHost);
    }

    /** The facts of hosts, with what belongs to each. */
    public List<HostFacts> addedTo(List<HostFacts> hosts) {
        return hosts.stream()
                .map(host -> byHost.containsKey(host.host())
                        ? host.toBuilder()
                                .checks(Stream.concat(
                                                host.checks().stream(),
                                                byHost.getOrDefault(host.host(), List.of()).stream())
                                        .toList())
                                .build()
                        : host)
                .toList();
    }
}
