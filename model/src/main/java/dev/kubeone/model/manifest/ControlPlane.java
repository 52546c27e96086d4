package dev.kubeone.model.manifest;

import dev.kubeone.model.fields.Block;
import java.util.List;

/**
 * The hosts that run the control plane with stacked etcd.
 *
 * @param hosts Control plane hosts. Use an odd number, because etcd requires a quorum.
 * @param nodeSets Control plane machines to provision at the cloud provider, as an alternative to {@code hosts}.
 */
@Block("control plane")
public record ControlPlane(@Block("control plane host") List<HostConfig> hosts, List<NodeSet> nodeSets) {
    public ControlPlane {
        hosts = List.copyOf(hosts);
        nodeSets = List.copyOf(nodeSets);
    }

    /** Returns a control plane on pre-existing hosts. */
    public static ControlPlane of(List<HostConfig> hosts) {
        return new ControlPlane(hosts, List.of());
    }
}
