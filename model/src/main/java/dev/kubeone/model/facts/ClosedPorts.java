package dev.kubeone.model.facts;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The result of testing the required connections between hosts.
 *
 * @param byHost firewall check facts, by the display name of the host that could not be reached
 */
public record ClosedPorts(Map<String, List<CheckFact>> byHost) {
    public static final ClosedPorts NONE = new ClosedPorts(Map.of());

    public ClosedPorts {
        byHost = new TreeMap<>(byHost);
    }

    /** Returns the host facts with each host's results added. */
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
