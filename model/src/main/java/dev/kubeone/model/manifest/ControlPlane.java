package dev.kubeone.model.manifest;

import java.util.List;

/**
 * The hosts that run the control plane with stacked etcd.
 *
 * @param nodeSets machines to provision at the provider instead of using pre-existing hosts
 */
public record ControlPlane(List<HostConfig> hosts, List<NodeSet> nodeSets) {
    public ControlPlane {
        hosts = hosts == null ? List.of() : List.copyOf(hosts);
        nodeSets = nodeSets == null ? List.of() : List.copyOf(nodeSets);
    }

    /** Returns a control plane on pre-existing hosts. */
    public static ControlPlane of(List<HostConfig> hosts) {
        return new ControlPlane(hosts, List.of());
    }
}
