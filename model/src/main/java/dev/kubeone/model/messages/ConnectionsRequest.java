package dev.kubeone.model.messages;

import dev.kubeone.model.manifest.HostConfig;
import java.util.List;

/**
 * Requests a test of the required ports between hosts.
 *
 * @param controlPlanes reachable existing or new control plane hosts
 * @param workers reachable existing or new worker hosts
 * @param nodes display names of the hosts that already run cluster components
 */
public record ConnectionsRequest(List<HostConfig> controlPlanes, List<HostConfig> workers, List<String> nodes) {
    public ConnectionsRequest {
        controlPlanes = List.copyOf(controlPlanes);
        workers = List.copyOf(workers);
        nodes = List.copyOf(nodes);
    }

    /** Whether any connection involves a host that is not yet a node and therefore needs testing. */
    public boolean any() {
        var hosts = controlPlanes.size() + workers.size();
        return hosts > 1 && nodes.size() < hosts;
    }
}
